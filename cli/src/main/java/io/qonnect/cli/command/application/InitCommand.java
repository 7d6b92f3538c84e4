package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.input.ApplicationFileReader;
import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.client.changes.input.ClassifiedInputPath;
import io.qonnect.client.changes.input.SourceContext;
import io.qonnect.client.changes.input.SourceObjects;
import io.qonnect.client.changes.input.helm.HelmRelease;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.problem.SafeText;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "init",
        header = "Write an application spec for a chart or manifests",
        description =
                "Writes a short Application for a chart, a Kustomization, manifests, or a release of Helm that runs already.",
        footer = {
            "",
            "Examples:",
            "  qonnect init charts/shop --values prod.yaml --split",
            "  qonnect init oci://registry.example.org/shop --chart-version 1.2.0",
            "  qonnect init charts/shop --release shop -n shop --cluster edge-7"
        })
public final class InitCommand extends BaseCommand {
    @Parameters(
            index = "0",
            paramLabel = "SOURCE",
            description = "A path, or a chart as Helm names it: REPO/NAME or oci://HOST/NAME.")
    String source = "";

    @Option(
            names = "--name",
            paramLabel = "APP",
            description = "The application's name or namespace/name. Default: that of the source.")
    @Nullable
    String name;

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Option(names = "--repo", paramLabel = "URL", description = "The repository of the chart.")
    @Nullable
    String repository;

    @Option(
            names = "--chart-version",
            paramLabel = "VERSION",
            description = "The exact version of the chart. Default for a release: the one that runs.")
    @Nullable
    String version;

    @Option(names = "--values", paramLabel = "FILE", description = "For a chart: a file of values; repeatable.")
    List<Path> values = new ArrayList<>();

    @Option(names = "--split", description = "Make a component of each workload.")
    boolean split;

    @Option(
            names = "--release",
            paramLabel = "NAME",
            description = "Adopt this release of the chart, with its name and values. Needs --cluster.")
    @Nullable
    String release;

    @Option(names = "--cluster", paramLabel = "NAME", description = "The member in which the objects to adopt run.")
    @Nullable
    String cluster;

    @Option(
            names = "--kube-context",
            paramLabel = "CONTEXT",
            description = "The context in which Helm finds the release.")
    @Nullable
    String kubeContext;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "The file to write, which must not exist; default ${DEFAULT-VALUE}.")
    Path file = Path.of(ClassifiedInputPath.DOCUMENT);

    @Override
    public Integer call() throws IOException {
        if (release != null && (cluster == null || name != null)) {
            throw RequestFailed.usage("--release needs --cluster, and takes the place of --name.");
        }
        ClassifiedInputPath input =
                repository == null && Files.exists(Path.of(source)) ? ClassifiedInputPath.of(Path.of(source)) : null;
        AppKey key = namespace.app(Optional.ofNullable(release != null ? release : name)
                .or(() -> ClassifiedInputPath.of(Path.of(source)).name())
                .orElseThrow(() -> RequestFailed.usage("Name the application with --name.")));
        Optional<HelmRelease> running = Optional.ofNullable(release).map(any -> new HelmRelease(key, kubeContext));
        Map<String, String> origin =
                origin(input, Optional.ofNullable(version).or(() -> running.map(HelmRelease::chartVersion)));
        Optional<String> runningValues = running.flatMap(HelmRelease::values);
        Path valuesFile = file.resolveSibling(key.name() + "-values.yaml");
        List<Path> created = new ArrayList<>();
        try {
            Files.createDirectories(directory());
            created.add(Files.createFile(file));
            if (runningValues.isPresent()) {
                created.add(Files.createFile(
                        valuesFile,
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
                values.add(0, Files.writeString(valuesFile, runningValues.get()));
            }
            write(new ApplicationTemplate(
                    key, origin, values.stream().map(this::relative).toList(), split, cluster));
            created.clear();
        } catch (FileSystemException e) {
            throw RequestFailed.notAccepted(
                    e.getFile() + (e instanceof FileAlreadyExistsException ? " exists" : " cannot be written")
                            + ". Name another place with --out.");
        } finally {
            for (Path unfinished : created) {
                Files.delete(unfinished);
            }
        }
        runningValues.ifPresent(any -> console()
                .message(valuesFile + " has the values of the release. Look for passwords before you commit it."));
        running.ifPresent(this::explainAdoption);
        console()
                .suggestNext(
                        "publish -f " + SuggestedCommandFormatter.shellQuote(file.toString()) + " --dry-run=client");
        return ExitCode.OK;
    }

    /** Returns the fields that name the source; an input of null = the source is a remote chart. */
    private Map<String, String> origin(@Nullable ClassifiedInputPath input, Optional<String> chartVersion) {
        Map<String, String> fields = new LinkedHashMap<>();
        if (input == null && chartVersion.isEmpty()) {
            throw RequestFailed.usage(SafeText.quoted(source)
                    + " is no path here. For a chart in a repository or registry, add --chart-version.");
        }
        if (input == null) {
            fields.put("chart", source);
        } else {
            fields.put(
                    switch (input.form()) {
                        case Chart -> "chart";
                        case Kustomization -> "kustomization";
                        case File, Folder, Applications -> "manifests";
                    },
                    relative(input.path()));
        }
        Optional.ofNullable(repository).ifPresent(url -> fields.put("repository", url));
        chartVersion.ifPresent(exact -> fields.put("version", exact));
        return fields;
    }

    /** Renders the source to find what only operators may apply. Faults of its objects are left to the dry run, where values can mend them. */
    private void write(ApplicationTemplate template) throws IOException {
        SourceContext context = SourceContext.offline();
        ReadResult<PreparedApplication> read =
                ApplicationFileReader.read(Files.writeString(file, template.yaml(List.of())), context);
        SourceObjects objects = context.bundle()
                .assembled()
                .filter(found -> !found.applied().isEmpty())
                .orElseThrow(() -> RequestFailed.refused(read.sentences()));
        Files.writeString(file, template.yaml(objects.kindsToExclude()));
        console().data("Wrote " + file + ".");
    }

    private void explainAdoption(HelmRelease running) {
        AppKey key = running.key();
        String context = kubeContext == null ? "" : SuggestedCommandFormatter.shellQuote(kubeContext);
        String kubectl = "kubectl" + (context.isEmpty() ? "" : " --context " + context) + " -n " + key.namespace();
        String helm = "helm" + (context.isEmpty() ? "" : " --kube-context " + context) + " -n " + key.namespace();
        List.of(
                        "To adopt the release with its passwords:",
                        "  " + kubectl + " label --overwrite namespace " + key.namespace()
                                + " qonnect.io/applications=allowed",
                        "  { " + kubectl + " get secrets -l owner!=helm -o yaml; " + helm + " get manifest "
                                + key.name() + "; } | "
                                + console()
                                        .commands()
                                        .of("publish -f " + SuggestedCommandFormatter.shellQuote(file.toString())
                                                + " --keep-from - --wait"),
                        "Then let Helm forget the release. Never run helm uninstall, which deletes its objects:",
                        "  " + kubectl + " delete secrets -l owner=helm,name=" + key.name())
                .forEach(console()::message);
    }

    private Path directory() {
        return file.toAbsolutePath().normalize().resolveSibling("");
    }

    private String relative(Path path) {
        String relative =
                directory().relativize(path.toAbsolutePath().normalize()).toString();
        return relative.startsWith("..") ? relative : "./" + relative;
    }
}
