package io.qonnect.client.changes.input.helm;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.SopsDetector;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.generated.ObjectField;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.generated.GeneratedValueFinder;
import io.qonnect.client.changes.input.rendering.InstalledProgram;
import io.qonnect.client.changes.input.rendering.ManifestObjects;
import io.qonnect.client.changes.input.rendering.RenderedManifests;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.SafeText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A Helm chart, rendered by {@code helm template}.
 *
 * @param path folder or archive of the chart
 * @param values values files; a later file overrides an earlier one
 * @param settings values as for {@code --set}; they override the files
 * @param target the cluster that it is rendered for
 */
public record Chart(Path path, List<Path> values, List<String> settings, HelmTargetCluster target) {
    static final InstalledProgram HELM = new InstalledProgram("helm", "https://helm.sh/docs/intro/install/");

    /**
     * The separator of two templates. A line of three dashes alone is not enough, since it may occur within a block of
     * text; Helm writes the template's name on the next line.
     */
    private static final Pattern TEMPLATE = Pattern.compile("(?m)^---\\n# Source: (.+)\\n");

    /** Matches a line without content. A template that is switched off often leaves its comments. */
    private static final Pattern NO_CONTENT = Pattern.compile("(---|\\.\\.\\.)?\\s*(#.*)?");

    /**
     * Files with custom resource definitions, of the chart or its subcharts. Helm installs them before everything else.
     */
    private static final Pattern DEFINITIONS = Pattern.compile("[^/]+(/charts/[^/]+)*/crds/.*");

    /**
     * Renders the chart.
     *
     * @param release namespace and name of the release
     */
    public RenderedManifests render(AppKey release) {
        return render(HELM, release);
    }

    /** Renders the chart for an application with ordered hooks, which also gets the hooks that only an upgrade renders. */
    public RenderedManifests renderWithUpgradeHooks(AppKey release) {
        RenderedManifests rendered = render(release);
        Map<String, String> files = new LinkedHashMap<>(rendered.files());
        addUpgradeHooks(release, files);
        return new RenderedManifests(files, rendered.remarks(), rendered.generated(), rendered.definitions());
    }

    public RenderedManifests render(InstalledProgram helm, AppKey release) {
        values.forEach(Chart::refuseEncrypted);
        InstalledProgram.ProgramOutput printed = run(helm, release, target.common());
        Map<String, String> files = templates(printed.output());
        List<String> remarks = new ArrayList<>(printed.remarks());
        remarks.addAll(target.remarks());
        Set<String> ofDefinitions = files.keySet().stream()
                .filter(DEFINITIONS.asMatchPredicate())
                .collect(Collectors.toCollection(TreeSet::new));
        List<JsonNode> definitions = ofDefinitions.stream()
                .flatMap(name -> HelmDocuments.read(name, files.getOrDefault(name, "")).stream())
                .toList();
        files.keySet().removeAll(ofDefinitions);
        InstalledProgram.ProgramOutput again = run(helm, release, target.common());
        Set<String> unsteady = differing(files, again);
        GeneratedValueFinder.Result found =
                GeneratedValueFinder.compare(objects(files, unsteady), objects(templates(again.output()), unsteady));
        found.changing()
                .forEach(place -> remarks.add(SafeText.plain(place, ObjectField.MAX_PLACE_LENGTH)
                        + " differs each time, and changes whenever you publish: a time, a generated name or an annotation that restarts pods is not kept."
                        + " Give a fixed value with --set or --values."));
        differenceOfMembers(helm, release, files, unsteady).ifPresent(remarks::add);

        return new RenderedManifests(files, remarks, found.generated(), definitions);
    }

    /** Adds the templates of hooks that a chart renders only if {@code .Release.IsUpgrade}. */
    private void addUpgradeHooks(AppKey release, Map<String, String> files) {
        Map<String, String> ofUpgrade;
        try {
            ofUpgrade = templates(
                    run(HELM, release, target.common(), "--is-upgrade").output());
        } catch (RequestFailed needsCluster) {
            return; // many charts look their passwords up in an upgrade, and refuse to render without them
        }
        ofUpgrade.keySet().removeAll(files.keySet());
        ofUpgrade.forEach((name, text) -> {
            List<JsonNode> objects = objects(ofUpgrade, Set.of(name));
            if (!objects.isEmpty()
                    && objects.stream()
                            .allMatch(object -> Hooks.isHook(object)
                                    && !HookStage.PreInstall.has(object)
                                    && !HookStage.PostInstall.has(object))) {
                files.put(name, text);
            }
        });
    }

    private static List<JsonNode> objects(Map<String, String> templates, Set<String> names) {
        return names.stream()
                .flatMap(name ->
                        ManifestObjects.in(templates.getOrDefault(name, "").getBytes(StandardCharsets.UTF_8)))
                .toList();
    }

    private InstalledProgram.ProgramOutput run(
            InstalledProgram helm, AppKey release, HelmCapabilities capabilities, String... flags) {
        List<String> arguments = new ArrayList<>(
                List.of("template", "--skip-tests", "--include-crds", "--namespace", release.namespace()));
        arguments.addAll(capabilities.arguments());
        arguments.addAll(List.of(flags));
        values.forEach(file -> arguments.addAll(List.of("--values", file.toString())));
        settings.forEach(setting -> arguments.addAll(List.of("--set", setting)));
        // an absolute path cannot be mistaken for an option or for a chart in a repository
        arguments.addAll(List.of("--", release.name(), path.toAbsolutePath().toString()));
        String version = capabilities.kubeVersion();
        return helm.run(
                "the chart " + path
                        + (version == null
                                ? ""
                                : " for Kubernetes " + version + " (see --kube-version and --api-versions)"),
                arguments);
    }

    /**
     * Returns a warning if {@code helm install} would render different objects on some member clusters, because their
     * Kubernetes versions or kinds differ.
     */
    private Optional<String> differenceOfMembers(
            InstalledProgram helm, AppKey release, Map<String, String> files, Set<String> generated) {
        if (target.widest().equals(target.common())) {
            return Optional.empty();
        }
        String difference;
        try {
            Set<String> names = differing(files, run(helm, release, target.widest()));
            names.removeAll(generated);
            if (names.isEmpty()) {
                return Optional.empty();
            }
            difference = String.join(", ", names) + " would be different";
        } catch (RequestFailed refused) {
            difference = "Helm would refuse the chart";
        }
        return Optional.of(
                "The members differ, so the chart is rendered for their oldest Kubernetes and the kinds that all"
                        + " of them serve. For some members " + difference
                        + ". Choose with --tier or --cluster, or with --kube-version and --api-versions.");
    }

    /** Returns the names of the templates that another run rendered differently, or that only one of the runs has. */
    private Set<String> differing(Map<String, String> files, InstalledProgram.ProgramOutput other) {
        Map<String, String> others = templates(other.output());
        Set<String> names = new LinkedHashSet<>(files.keySet());
        names.addAll(others.keySet());
        names.removeIf(
                name -> DEFINITIONS.matcher(name).matches() || Objects.equals(files.get(name), others.get(name)));
        return names;
    }

    /** Refuses a values file that SOPS encrypted. Helm itself reports a file that cannot be read. */
    private static void refuseEncrypted(Path file) {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            StrictDocumentParser.readFile(in.readNBytes(StrictDocumentParser.LIMIT + 1))
                    .value()
                    .orElse(List.of())
                    .stream()
                    .flatMap(document -> SopsDetector.problem(document).stream())
                    .findFirst()
                    .ifPresent(problem -> {
                        throw RequestFailed.refused(
                                problem.withFile(file.toString()).sentence());
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Splits helm's output into the texts of the templates, by name. */
    private Map<String, String> templates(String output) {
        Map<String, String> all = new LinkedHashMap<>();
        Matcher next = TEMPLATE.matcher(output);
        String name = path.toString();
        int begin = 0;
        while (next.find()) {
            add(all, name, output.substring(begin, next.start()));
            name = next.group(1);
            begin = next.end();
        }
        add(all, name, output.substring(begin));
        return all;
    }

    private static void add(Map<String, String> all, String name, String text) {
        if (!text.lines().allMatch(line -> NO_CONTENT.matcher(line).matches())) {
            all.merge(name, text, (first, second) -> first + "---\n" + second);
        }
    }
}
