package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The marks with which Helm, Argo CD and Flux are told to run an object as a hook, to skip it or to keep it. All of
 * QONNECT reads them from this one table, which docs/reference/manifests.md shows.
 */
public final class ToolMarks {

    /** The effect that a mark asks for. */
    public enum Effect {
        /** The tool applies the object at a certain step of an installation or upgrade. */
        InstallHook,
        /** The tool applies the object only for a deletion, a failure, a rollback or a test. */
        OtherHook,
        /** The tool never applies the object. */
        Skip,
        /** The tool does not delete the object. */
        Keep,
        /** The mark asks for what QONNECT does anyway, or is the tool's own bookkeeping. */
        None,
        /** The mark belongs to one of the tools, and QONNECT does not follow it. */
        Unknown
    }

    /**
     * One mark of an object.
     *
     * @param tool the name of the tool, for messages
     * @param key the annotation or label
     * @param value its value, or one item if the value is a list
     */
    public record Mark(String tool, String key, String value, Effect effect) {
        public boolean isHook() {
            return effect == Effect.InstallHook || effect == Effect.OtherHook;
        }
    }

    /** A row of the table. Values are in lower case; without values, the row matches any. */
    private record Row(String key, Effect effect, List<String> values) {
        Row(String key, Effect effect, String... values) {
            this(key, effect, List.of(values));
        }
    }

    public static final String HELM_HOOK = "helm.sh/hook";
    private static final String ARGO = "argocd.argoproj.io/";
    public static final String SYNC_WAVE = ARGO + "sync-wave";
    public static final String ARGO_HOOK = ARGO + "hook";
    private static final String FLUX = "kustomize.toolkit.fluxcd.io/";
    private static final String FLUX_HELM = "helm.toolkit.fluxcd.io/";

    private static final Map<String, String> TOOLS = Map.of(
            "helm.sh/",
            "Helm",
            ARGO,
            "Argo CD",
            FLUX,
            "Flux",
            FLUX_HELM,
            "Flux",
            "fluxcd.io/",
            "Flux",
            "flux.weave.works/",
            "Flux");

    /** The first row that matches counts. */
    private static final List<Row> TABLE = List.of(
            new Row(HELM_HOOK, Effect.InstallHook, "pre-install", "post-install", "pre-upgrade", "post-upgrade"),
            new Row(HELM_HOOK, Effect.OtherHook),
            new Row("helm.sh/resource-policy", Effect.Keep, "keep"),
            new Row("helm.sh/hook-weight", Effect.None),
            new Row("helm.sh/hook-delete-policy", Effect.None),
            new Row("helm.sh/chart", Effect.None),
            new Row(ARGO_HOOK, Effect.InstallHook, "presync", "sync", "postsync"),
            new Row(ARGO_HOOK, Effect.OtherHook, "syncfail", "predelete", "postdelete"),
            new Row(ARGO_HOOK, Effect.Skip, "skip"),
            new Row(
                    ARGO + "sync-options",
                    Effect.Keep,
                    "prune=false",
                    "delete=false",
                    "prune=confirm",
                    "delete=confirm"),
            new Row(
                    ARGO + "sync-options",
                    Effect.None,
                    "serversideapply=true",
                    "prunelast=true",
                    "skipdryrunonmissingresource=true"),
            new Row(ARGO + "hook-delete-policy", Effect.None),
            new Row(ARGO + "tracking-id", Effect.None),
            new Row(ARGO + "instance", Effect.None),
            new Row(FLUX + "prune", Effect.Keep, "disabled"),
            new Row(FLUX + "prune", Effect.None, "enabled"),
            new Row(FLUX + "reconcile", Effect.Skip, "disabled"),
            new Row(FLUX + "reconcile", Effect.None, "enabled"),
            new Row(FLUX + "ssa", Effect.Skip, "ignore"),
            new Row(FLUX + "ssa", Effect.None, "merge"),
            new Row(FLUX + "force", Effect.None, "enabled"),
            new Row(FLUX + "substitute", Effect.None),
            new Row(FLUX + "name", Effect.None),
            new Row(FLUX + "namespace", Effect.None),
            new Row(FLUX_HELM + "name", Effect.None),
            new Row(FLUX_HELM + "namespace", Effect.None));

    private ToolMarks() {}

    /** Returns the marks among an object's annotations and labels. Case and spaces around a value are ignored. */
    public static List<Mark> of(JsonNode object) {
        List<Mark> marks = new ArrayList<>();
        object.at("/metadata/annotations").properties().forEach(field -> add(field, marks));
        // Flux also reads its marks from labels. Helm and Argo CD do not.
        object.at("/metadata/labels").properties().stream()
                .filter(field -> field.getKey().startsWith(FLUX))
                .forEach(field -> add(field, marks));
        return marks;
    }

    private static void add(Map.Entry<String, JsonNode> field, List<Mark> marks) {
        String key = field.getKey();
        String tool = TOOLS.get(key.substring(0, key.indexOf('/') + 1));
        if (tool != null) {
            Stream.of(field.getValue().asText().split(",", -1))
                    .map(String::strip)
                    .filter(value -> !value.isEmpty())
                    .forEach(value -> marks.add(new Mark(tool, key, value, effectOf(key, value))));
        }
    }

    private static Effect effectOf(String key, String value) {
        String lower = value.toLowerCase(Locale.ROOT);
        return TABLE.stream()
                .filter(row -> row.key().equals(key)
                        && (row.values().isEmpty() || row.values().contains(lower)))
                .map(Row::effect)
                .findFirst()
                .orElse(Effect.Unknown);
    }

    /**
     * Returns the mark that decides whether and when an object is applied; empty = it is applied like any other.
     * Skipping goes before everything, and a hook of an installation before the other hooks.
     */
    public static Optional<Mark> lifecycleMark(JsonNode object) {
        List<Mark> marks = of(object);
        return Stream.of(Effect.Skip, Effect.InstallHook, Effect.OtherHook)
                .flatMap(effect -> marks.stream().filter(mark -> mark.effect() == effect))
                .findFirst();
    }

    /** Whether an installation or upgrade applies an object. */
    public static boolean isApplied(JsonNode object) {
        return lifecycleMark(object)
                .filter(mark -> mark.effect() != Effect.InstallHook)
                .isEmpty();
    }

    /** Names an object with the whole value of one of its marks, as in {@code Job migrate (pre-install,pre-upgrade)}. */
    public static String describe(JsonNode object, Mark mark) {
        return object.path("kind").asText() + " " + object.at("/metadata/name").asText() + " ("
                + object.at("/metadata/annotations")
                        .path(mark.key())
                        .asText(mark.value())
                        .trim() + ")";
    }

    /**
     * Whether the object must stay when its application is deleted, or when a version drops it. A skipped object stays
     * too: a version that marks a running object as skipped drops it, and the tools leave such an object alone.
     */
    public static boolean keeps(JsonNode object) {
        return !keepingKeys(object).isEmpty();
    }

    /** Returns the keys of the annotations and labels that {@linkplain #keeps keep} an object. */
    public static List<String> keepingKeys(JsonNode object) {
        return of(object).stream()
                .filter(mark -> mark.effect() == Effect.Keep || mark.effect() == Effect.Skip)
                .map(Mark::key)
                .toList();
    }
}
