package io.qonnect.client.changes.input;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.client.changes.input.helm.Chart;
import io.qonnect.client.changes.input.helm.HelmTargetCluster;
import io.qonnect.client.changes.input.helm.HelmWorkspace;
import io.qonnect.client.changes.input.kustomize.KustomizationRenderer;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.problem.SafeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads {@code spec.source}, and replaces it by the objects of its chart, Kustomization or manifests. */
final class SourceRenderer {
    private static final List<String> ORIGINS = List.of("chart", "kustomization", "manifests");
    private static final List<String> OF_ANY = List.of("without", "hooks", "split");
    private static final List<String> OF_CHART =
            List.of("repository", "version", "valuesFiles", "values", "kubeVersion", "apiVersions");
    private static final Pattern EXACT_VERSION = Pattern.compile("v?\\d+\\.\\d+\\.\\d+([-+][-+.0-9A-Za-z]+)?");

    private final ValueChecks checks = new ValueChecks(new ProblemCollector());
    private final LocatedValue document;
    private final LocatedValue source;
    private final Path directory;
    private final SourceContext context;

    /** Creates the renderer for a document with a source, whose paths are relative to a directory. */
    SourceRenderer(LocatedValue document, Path directory, SourceContext context) {
        this.document = document;
        this.source = document.descendant("spec", "source").orElseThrow();
        this.directory = directory;
        this.context = context;
    }

    ReadResult<PreparedApplication> render(UnaryOperator<Problem> shown) throws IOException {
        Optional<AppKey> key = key();
        Optional<LocatedValue> origin = origin();
        List<String> without = items("without").stream()
                .flatMap(kind -> checks.text(kind).stream())
                .toList();
        HookPolicy hooks = source.field("hooks")
                .flatMap(at -> checks.oneOf(
                        at,
                        new TreeMap<>(Stream.of(HookPolicy.values())
                                .collect(Collectors.toMap(HookPolicy::name, policy -> policy)))))
                .orElse(HookPolicy.Ordered);
        source.field("split")
                .filter(at -> !at.value().isBoolean())
                .ifPresent(
                        at -> checks.add(at.wrong(ErrorCodes.TYPE, "it must be true or false", "Write split: true")));
        if (key.isPresent() && origin.isPresent()) {
            switch (origin.get().key()) {
                case "chart" -> addChart(origin.get(), key.get(), hooks);
                case "kustomization" ->
                    existing(origin.get())
                            .ifPresent(folder -> context.bundle().add(KustomizationRenderer.render(folder)));
                default -> items("manifests").forEach(name -> existing(name).ifPresent(this::addManifests));
            }
        }
        if (!checks.problems().isEmpty()) {
            return ReadResult.refused(
                    checks.problems().list().stream().map(shown).toList());
        }
        return new ApplicationAssembler(
                        key.orElseThrow(),
                        without,
                        hooks,
                        source.value().path("split").asBoolean())
                .assemble(inNamespace(), context.bundle(), shown);
    }

    /** Returns the document with the namespace of the command line, unless the document states one. */
    private LocatedValue inNamespace() {
        return document.field("metadata")
                .filter(metadata -> context.namespace() != null
                        && metadata.field("namespace").isEmpty())
                .map(metadata -> document.with(
                        "metadata",
                        metadata.with("namespace", metadata.withValue(TextNode.valueOf(context.namespace())))))
                .orElse(document);
    }

    private Optional<AppKey> key() {
        Optional<LocatedValue> metadata = checks.required(inNamespace(), "metadata", "Write metadata: {name: ...}");
        Optional<String> namespace =
                metadata.flatMap(at -> at.field("namespace")).flatMap(checks::dnsLabel);
        return metadata.flatMap(at -> checks.required(at, "name", "Name the application"))
                .flatMap(checks::dnsLabel)
                .map(name -> new AppKey(namespace.orElse(name), name));
    }

    private Optional<LocatedValue> origin() {
        List<LocatedValue> given =
                ORIGINS.stream().flatMap(name -> source.field(name).stream()).toList();
        boolean mayBeChart = given.isEmpty() || source.value().has("chart");
        checks.fields(
                source,
                Stream.of(ORIGINS, OF_ANY, mayBeChart ? OF_CHART : List.<String>of())
                        .flatMap(List::stream)
                        .toList(),
                List.of());
        if (given.size() != 1) {
            checks.add(source.problem(
                    ErrorCodes.VALUE,
                    given.isEmpty() ? "names nothing to render" : "names several things to render",
                    "it must have one of " + DidYouMean.joinWithOr(ORIGINS),
                    "Write such as source: {chart: ./chart}"));
            return Optional.empty();
        }
        return Optional.of(given.get(0));
    }

    private void addChart(LocatedValue chart, AppKey key, HookPolicy hooks) throws IOException {
        List<Path> values = new ArrayList<>();
        items("valuesFiles").forEach(name -> existing(name).ifPresent(values::add));
        Optional<LocatedValue> inline = source.field("values").filter(checks::isObject);
        String kubeVersion = source.field("kubeVersion")
                .flatMap(at -> matching(at, HelmTargetCluster::isVersion, "a version such as \"1.33\""))
                .orElse(null);
        List<String> apiVersions = items("apiVersions").stream()
                .flatMap(at ->
                        matching(at, HelmTargetCluster::isApiVersion, "such as monitoring.coreos.com/v1").stream())
                .toList();
        try (HelmWorkspace workspace = new HelmWorkspace()) {
            Optional<Path> located = locate(chart, workspace);
            if (located.isEmpty() || !checks.problems().isEmpty()) {
                return;
            }
            if (inline.isPresent()) {
                values.add(workspace.write(inline.get().value()));
            }
            values.addAll(context.values());
            Chart local = new Chart(
                    located.get(),
                    values,
                    context.settings(),
                    context.targets()
                            .find(
                                    key.namespace(),
                                    clusters(),
                                    reported -> reported.overriddenBy(kubeVersion, apiVersions)
                                            .withClusterWideKinds()));
            context.bundle().add(hooks == HookPolicy.Ordered ? local.renderWithUpgradeHooks(key) : local.render(key));
        }
    }

    /** Returns the only clusters that the whole application may run in; empty = all. */
    private List<String> clusters() {
        return document.value().at("/spec/components").valueStream().anyMatch(component -> component.has("placement"))
                ? List.of()
                : document.value()
                        .at("/spec/placement/clusterAffinity/clusterNames")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList();
    }

    /** Returns the chart's folder or archive. As for Helm, a path goes before the name of a repository. */
    private Optional<Path> locate(LocatedValue chart, HelmWorkspace workspace) throws IOException {
        String name = chart.value().asText();
        Optional<String> repository = source.field("repository").flatMap(checks::text);
        Optional<String> version = source.field("version")
                .flatMap(at -> matching(at, EXACT_VERSION.asMatchPredicate(), "an exact version such as 1.2.0"));
        if (repository.isEmpty() && (resolve(name).isPresent() || !name.matches("[^./].*/.*"))) {
            Optional<Path> path = existing(chart);
            path.filter(any -> version.isPresent())
                    .map(HelmWorkspace::versionOf)
                    .filter(found -> !found.equals(version.get()))
                    .ifPresent(found -> checks.add(source.field("version")
                            .orElseThrow()
                            .wrong(
                                    ErrorCodes.VALUE,
                                    "the chart there has the version " + SafeText.plain(found),
                                    "Correct the version, or get that of the chart")));
            return path;
        }
        checks.required(
                source,
                "version",
                "Write the exact version to pull, since " + SafeText.quoted(name) + " is no path here");
        return checks.problems().isEmpty()
                ? Optional.of(workspace.pull(name, repository.orElse(null), version.orElseThrow()))
                : Optional.empty();
    }

    /** Adds a file, or the files of a folder without the application that may lie among them. */
    private void addManifests(Path path) {
        if (Files.isDirectory(path)) {
            List<Path> files = new ArrayList<>(ClassifiedInputPath.files(path));
            files.removeAll(ClassifiedInputPath.applications(path));
            context.bundle().addFiles(files);
        } else {
            context.bundle().add(path);
        }
    }

    /** Returns the items of a field, for which a single text may stand. */
    private List<LocatedValue> items(String field) {
        return source.field(field)
                .map(at -> at.value().isTextual() ? List.of(at) : checks.items(at))
                .orElse(List.of());
    }

    private Optional<String> matching(LocatedValue at, Predicate<String> isValid, String wanted) {
        Optional<String> text = checks.text(at);
        text.filter(isValid.negate())
                .ifPresent(any -> checks.add(at.wrong(ErrorCodes.VALUE, "it must be " + wanted, "Correct it")));
        return text.filter(isValid);
    }

    private Optional<Path> existing(LocatedValue at) {
        Optional<String> name = checks.text(at);
        Optional<Path> path = name.flatMap(this::resolve);
        if (name.isPresent() && path.isEmpty()) {
            checks.add(at.wrong(
                    ErrorCodes.NO_FILE,
                    "it must be a path that exists, relative to the application",
                    "Correct the path"));
        }
        return path;
    }

    private Optional<Path> resolve(String name) {
        return name.isEmpty() || name.indexOf(0) >= 0
                ? Optional.empty()
                : Optional.of(directory.resolve(name).normalize()).filter(Files::exists);
    }
}
