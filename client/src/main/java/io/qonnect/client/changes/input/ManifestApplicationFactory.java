package io.qonnect.client.changes.input;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.admission.application.GeneratedValue;
import io.qonnect.admission.application.GeneratedValueAnnotation;
import io.qonnect.admission.application.ManifestFileInliner;
import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.client.changes.input.helm.HelmHookFilter;
import io.qonnect.client.changes.input.rendering.ManifestObjects;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Builds an application from plain manifests. The application has one component with all the manifests, so that the
 * objects run in one cluster and find each other as they do without QONNECT.
 *
 * @param key namespace and name of the application
 * @param tiers tiers that the application may run in; empty = all
 * @param weights weights of the objectives; empty = the defaults
 * @param without kinds of objects to leave out
 * @param hooks what to do with Helm's hooks; null = refuse the hooks that depend on Helm's order of execution
 * @param clusters the only clusters that the application may run in; empty = all
 * @param entry what happens to the application's entry (such as an Ingress) in a move; null = not specified
 * @param data the fields of the component's {@code data}; empty = its claims do not move
 */
@Value.Builder
@RecordStyle
public record ManifestApplicationFactory(
        AppKey key,
        List<String> tiers,
        Map<Objective, Double> weights,
        List<String> without,
        HelmHookFilter.@Nullable HookPolicy hooks,
        List<String> clusters,
        @Nullable String entry,
        Map<String, String> data)
        implements WithManifestApplicationFactory {

    /** Maps paths in the generated document to the command line options that fill them. */
    private static final Map<String, String> OPTIONS = Map.of(
            "metadata.*",
            "--name",
            ".*\\.tier(\\[.*)?",
            "--tier",
            ".*\\.clusterNames(\\[.*)?",
            "--cluster",
            ".*\\.entry",
            "--entry",
            ".*]\\.data(\\..*)?",
            "--data");

    private static final Pattern OBJECT = Pattern.compile("^spec\\.components\\[0]\\.manifests\\[\\d+]\\.?");

    /** Returns the application, or all of its problems. */
    public ReadResult<PreparedApplication> build(ManifestBundle bundle) {
        byte[] document = Json.bytes(document(bundle.files.keySet()));
        DocumentParseResult whole = ManifestFileInliner.inline(
                StrictDocumentParser.inspect(document), name -> Optional.ofNullable(bundle.files.get(name)));
        NamespaceRewriter namespaces = new NamespaceRewriter(key.namespace());
        HelmHookFilter hookFilter = new HelmHookFilter(hooks);
        ExcludedKindFilter kinds = new ExcludedKindFilter(without);
        LocatedValue application = whole.document()
                .map(at -> at.with(
                        "spec",
                        spec(
                                at.field("spec").orElseThrow(),
                                object -> kinds.keeps(object) && hookFilter.keeps(object),
                                namespaces)))
                .orElseThrow();
        List<Problem> problems = new ArrayList<>(bundle.problems);
        problems.addAll(whole.problems());
        problems.addAll(hookFilter.problems);
        if (application.value().at("/spec/components/0/manifests").isEmpty()) {
            if (problems.isEmpty()) {
                problems.add(InputProblemFormatter.noObjectsProblem());
            }
            // report only the problems found so far; an error about the empty list of manifests would just be their
            // consequence
            return ApplicationFileReader.refused(problems, ManifestApplicationFactory::withUserLocation, bundle.sizes);
        }
        List<String> remarks = new ArrayList<>(bundle.remarks);
        remarks.addAll(namespaces.remarks());
        remarks.addAll(kinds.remarks());
        remarks.addAll(hookFilter.remarks());
        return ApplicationFileReader.parseInlined(
                        new DocumentParseResult(application, problems),
                        ManifestApplicationFactory::withUserLocation,
                        bundle.sizes,
                        remarks)
                .then(prepared -> ReadResult.ok(listingGeneratedValues(prepared, bundle.generated)));
    }

    /** Lists the generated values in the document, except those of objects that were left out. */
    private static PreparedApplication listingGeneratedValues(
            PreparedApplication prepared, List<GeneratedValue> generated) {
        Set<String> objects = CurrentVersion.objectsOf(prepared.application().spec());
        List<GeneratedValue> published = generated.stream()
                .filter(value -> objects.stream().anyMatch(id -> value.place().startsWith(id + "/")))
                .toList();
        return new PreparedApplication(
                prepared.application(),
                GeneratedValueAnnotation.with(prepared.document(), published),
                prepared.remarks());
    }

    private ObjectNode document(Set<String> files) {
        ObjectNode document = ApplicationExporter.head(key);
        ObjectNode spec = document.putObject("spec");
        if (!weights.isEmpty()) {
            ObjectNode all = spec.putObject("qos").putObject("weights");
            weights.forEach((objective, weight) -> all.put(objective.name(), weight));
        }
        ObjectNode component = spec.putArray("components").addObject().put("name", key.name());
        if (!tiers.isEmpty()) {
            ArrayNode list = component.putArray("tier");
            tiers.forEach(list::add);
        }
        if (!clusters.isEmpty()) {
            clusters.forEach(component.withObject("/placement/clusterAffinity").putArray("clusterNames")::add);
        }
        if (entry != null) {
            component.put("entry", entry);
        }
        data.forEach((field, value) -> component.withObjectProperty("data").put(field, value));
        files.forEach(component.putArray("manifestFiles")::add);
        return document;
    }

    private static LocatedValue spec(LocatedValue spec, Predicate<LocatedValue> kept, NamespaceRewriter namespaces) {
        LocatedValue components = spec.field("components").orElseThrow();
        LocatedValue component = components.items().get(0);
        LocatedValue manifests = component.field("manifests").orElseThrow();
        List<LocatedValue> objects = manifests.items().stream()
                .flatMap(ManifestObjects::flat)
                .filter(kept)
                .toList();
        LocatedValue rewritten = spec.with(
                "components",
                components.list(List.of(component.with("manifests", manifests.list(namespaces.rewrite(objects))))));
        return namespaces
                .meshLabels()
                .map(labels -> rewritten.with("namespaceLabels", labels))
                .orElse(rewritten);
    }

    /**
     * Rewrites the location of a problem: users know their manifests and the command line, but not the generated
     * document.
     */
    private static Problem withUserLocation(Problem problem) {
        if (problem.file() != null) {
            return at(problem, OBJECT.matcher(problem.path()).replaceFirst(""), problem.line(), problem.column());
        }
        String option = OPTIONS.entrySet().stream()
                .filter(each -> problem.path().matches(each.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("the application");
        return at(problem, option, 0, 0);
    }

    private static Problem at(Problem problem, String path, int line, int column) {
        return new Problem(
                problem.code(), path, line, column, problem.found(), problem.allowed(), problem.fix(), problem.file());
    }
}
