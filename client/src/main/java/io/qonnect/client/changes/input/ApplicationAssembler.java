package io.qonnect.client.changes.input;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.qonnect.admission.application.GeneratedValue;
import io.qonnect.admission.application.GeneratedValueAnnotation;
import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.generated.ObjectField;
import io.qonnect.admission.kubernetes.ManifestValueConverter;
import io.qonnect.admission.manifest.HookFilter;
import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.client.changes.input.rendering.ManifestObjects;
import io.qonnect.client.changes.input.split.ComponentSplitter;
import io.qonnect.client.changes.input.split.HookRemarks;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.application.manifest.ToolMarks;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts rendered objects into an application's document. Both {@code spec.source} and the options of {@code publish} end here.
 *
 * @param without the kinds to leave out
 * @param split whether each group of workloads that no component selects becomes a component
 */
record ApplicationAssembler(AppKey key, List<String> without, HookPolicy hooks, boolean split) {
    private static final Pattern OBJECT = Pattern.compile("^spec\\.components\\[\\d+]\\.manifests\\[\\d+]\\.?");
    private static final int WARNED_PERCENT = 80;

    /**
     * Returns the application, or all of its problems.
     *
     * @param written a document with a spec
     * @param shown locates a problem of that document for the user
     */
    ReadResult<PreparedApplication> assemble(
            LocatedValue written, ManifestBundle bundle, UnaryOperator<Problem> shown) {
        UnaryOperator<Problem> located =
                problem -> problem.file() == null ? shown.apply(problem) : withinObject(problem);
        NamespaceRewriter namespaces = new NamespaceRewriter(key.namespace());
        List<LocatedValue> all = namespaces.rewrite(bundle.objects());
        List<String> remarks = new ArrayList<>(bundle.remarks);
        remarks.addAll(namespaces.remarks());
        List<LocatedValue> objects =
                leaveOut(hooks == HookPolicy.Ordered ? withHooksOfOneTool(all) : all, bundle, remarks);
        List<Problem> problems = new ArrayList<>(bundle.problems);
        if (objects.isEmpty()) {
            return ApplicationFileReader.refused(
                    problems.isEmpty() ? List.of(InputProblemFormatter.noObjectsProblem()) : problems,
                    located,
                    bundle.sizes);
        }
        LocatedValue spec = written.field("spec").orElseThrow().without("source");
        if (namespaces.meshLabels().isPresent() && spec.field("namespaceLabels").isEmpty()) {
            spec = spec.with("namespaceLabels", namespaces.meshLabels().get());
        }
        // without a Job there is nothing to wait for, and earlier releases accept the document
        if (hooks == HookPolicy.Ordered
                && spec.field("hooks").isEmpty()
                && objects.stream().map(LocatedValue::value).anyMatch(Hooks::isJob)) {
            spec = spec.with("hooks", spec.withValue(TextNode.valueOf(HookFilter.ORDERED)));
        }
        ValueChecks checks = new ValueChecks(new ProblemCollector());
        LocatedValue whole =
                written.with("spec", new ComponentSplitter(checks, spec).distribute(objects, key.name(), split));
        problems.addAll(checks.problems().list());
        sizeRemark(whole, objects).ifPresent(remarks::add);
        return ApplicationFileReader.parseInlined(
                        new DocumentParseResult(ManifestValueConverter.inApplication(whole), problems),
                        located,
                        bundle.sizes,
                        remarks)
                .then(prepared -> ReadResult.ok(listingGeneratedValues(withHookRemarks(prepared), bundle.generated)));
    }

    private static PreparedApplication withHookRemarks(PreparedApplication prepared) {
        return new PreparedApplication(
                prepared.application(),
                prepared.document(),
                Stream.concat(
                                prepared.remarks().stream(),
                                HookRemarks.of(prepared.application().spec()).stream())
                        .toList());
    }

    /** Makes ordinary objects of Argo CD's hooks if there are hooks of Helm. Such a chart marks its objects for either tool, and neither tool runs both sets. */
    private static List<LocatedValue> withHooksOfOneTool(List<LocatedValue> objects) {
        if (!hasJobsOfHelm(objects)) {
            return objects;
        }
        return objects.stream()
                .map(object -> {
                    if (!Hooks.isHook(object.value()) || Hooks.isOfHelm(object.value())) {
                        return object;
                    }
                    LocatedValue metadata = object.field("metadata").orElseThrow();
                    return object.with(
                            "metadata",
                            metadata.with(
                                    "annotations",
                                    metadata.field("annotations").orElseThrow().without(ToolMarks.ARGO_HOOK)));
                })
                .toList();
    }

    static boolean hasJobsOfHelm(List<LocatedValue> objects) {
        return objects.stream()
                .map(LocatedValue::value)
                .anyMatch(object -> Hooks.isJob(object) && Hooks.isOfHelm(object));
    }

    /** Returns the objects that stay, and notes in the bundle what operators must do. */
    private List<LocatedValue> leaveOut(List<LocatedValue> all, ManifestBundle bundle, List<String> remarks) {
        List<LocatedValue> kept = new ArrayList<>();
        List<String> leftOut = new ArrayList<>();
        List<JsonNode> ofOperators = new ArrayList<>(bundle.definitions);
        for (LocatedValue object : all) {
            Optional<ToolMarks.Mark> hook =
                    ToolMarks.lifecycleMark(object.value()).filter(mark -> mark.isHook() && hooks == HookPolicy.none);
            boolean excluded = without.contains(object.value().path("kind").asText());
            if (hook.isEmpty() && SourceObjects.isForOperators(object.value(), excluded)) {
                ofOperators.add(object.value());
            } else if (excluded || hook.isPresent()) {
                leftOut.add(hook.map(mark -> ToolMarks.describe(object.value(), mark))
                        .orElse(ManifestObjects.name(object)));
            }
            if (!excluded && hook.isEmpty()) {
                kept.add(object);
            }
        }
        if (!leftOut.isEmpty()) {
            remarks.add("Left out: " + String.join(", ", leftOut) + ".");
        }
        ofOperators.stream()
                .map(ObjectIds::of)
                .filter(id -> bundle.generated.stream()
                        .anyMatch(value -> value.place().startsWith(id + "/")))
                .forEach(
                        id -> remarks.add(
                                "Warning: " + SafeText.plain(id, ObjectField.MAX_PLACE_LENGTH)
                                        + " has a generated value, and an operator gets another one than the application. Give that value in the chart's values."));
        bundle.assembled = new SourceObjects(
                key,
                ofOperators,
                kept.stream()
                        .map(LocatedValue::value)
                        .filter(ToolMarks::isApplied)
                        .toList());
        return kept;
    }

    private static Optional<String> sizeRemark(LocatedValue document, List<LocatedValue> objects) {
        long percent = 100L * Json.bytes(document.value()).length / StrictDocumentParser.LIMIT;
        return percent < WARNED_PERCENT
                ? Optional.empty()
                : Optional.of("The application takes " + percent
                        + " % of the 1 MiB that it may have. Its largest objects are "
                        + objects.stream()
                                .sorted(Comparator.comparingInt(object -> -Json.bytes(object.value()).length))
                                .limit(3)
                                .map(ManifestObjects::name)
                                .collect(Collectors.joining(", "))
                        + ".");
    }

    /** Shortens the path of a problem in a rendered object, because users do not know the object's place in the document. */
    private static Problem withinObject(Problem problem) {
        return new Problem(
                problem.code(),
                OBJECT.matcher(problem.path()).replaceFirst(""),
                problem.line(),
                problem.column(),
                problem.found(),
                problem.allowed(),
                problem.fix(),
                problem.file());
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
}
