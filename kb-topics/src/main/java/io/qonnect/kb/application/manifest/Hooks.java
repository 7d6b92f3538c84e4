package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Classifies the hooks that Helm and Argo CD run in installations and upgrades. */
public final class Hooks {
    private static final Pattern WEIGHT = Pattern.compile("[-+]?[0-9]{1,9}");
    private static final Set<String> DELETED_ON_SUCCESS = Set.of("hook-succeeded", "hooksucceeded");

    private Hooks() {}

    public static boolean isHook(JsonNode object) {
        return ToolMarks.lifecycleMark(object)
                .filter(mark -> mark.effect() == ToolMarks.Effect.InstallHook)
                .isPresent();
    }

    public static boolean isOfHelm(JsonNode object) {
        return object.at("/metadata/annotations").has(ToolMarks.HELM_HOOK);
    }

    /** Whether an object is a hook that is waited for. */
    public static boolean isJob(JsonNode object) {
        return object.path("kind").asText().equals("Job")
                && object.path("apiVersion").asText().startsWith("batch/")
                && isHook(object);
    }

    /** Whether a hook exists only for its stage. Any other hook, such as a Secret that pods read, stays and moves with its component. */
    public static boolean isTemporary(JsonNode object) {
        return isJob(object)
                || (isHook(object)
                        && ToolMarks.of(object).stream()
                                .anyMatch(mark ->
                                        DELETED_ON_SUCCESS.contains(mark.value().toLowerCase(Locale.ROOT))));
    }

    /** Whether the pods of a workload wait for the Job of a hook: an init container has the Job's name among its arguments or variables. */
    public static boolean isAwaitedBy(JsonNode job, JsonNode workload) {
        return isJob(job)
                && !isHook(workload)
                && ManifestKind.podTemplate(workload)
                        .at("/spec/initContainers")
                        .valueStream()
                        .map(container ->
                                container.path("command") + " " + container.path("args") + " " + container.path("env"))
                        .map(line -> List.of(line.split("[^-\\w]+", -1)))
                        .anyMatch(words ->
                                words.contains(job.at("/metadata/name").asText())
                                        && words.stream()
                                                .anyMatch(word -> word.toLowerCase(Locale.ROOT)
                                                        .matches("(.*_)?job.*")));
    }

    static int weight(JsonNode hook) {
        String weight = hook.at("/metadata/annotations")
                .path(isOfHelm(hook) ? "helm.sh/hook-weight" : ToolMarks.SYNC_WAVE)
                .asText();
        return WEIGHT.matcher(weight).matches() ? Integer.parseInt(weight) : 0;
    }
}
