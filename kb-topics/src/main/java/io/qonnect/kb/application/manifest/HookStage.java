package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;

/** A step of an installation or upgrade, with the marks of the hooks that run in it. */
public enum HookStage {
    PreInstall("pre-install", "presync"),
    PreUpgrade("pre-upgrade", "presync"),
    PostInstall("post-install", "sync"),
    PostUpgrade("post-upgrade", "sync"),
    /** The pods start. Only Argo CD's hooks wait for that: pods may themselves wait for a hook of Helm. */
    Starting("", ""),
    PostSync("", "postsync"),
    Done("", "");

    private final String helmEvent;
    private final String argoPhase;

    HookStage(String helmEvent, String argoPhase) {
        this.helmEvent = helmEvent;
        this.argoPhase = argoPhase;
    }

    /** Whether the ordinary objects of the version wait until this stage has ended. */
    public boolean holdsVersion() {
        return this == PreInstall || this == PreUpgrade;
    }

    /** Whether an object is a hook of this stage. If the object has marks of both tools, Helm's count. */
    public boolean has(JsonNode object) {
        boolean ofHelm = Hooks.isOfHelm(object);
        return ToolMarks.of(object).stream()
                .anyMatch(mark -> mark.isHook() && mark.value().equalsIgnoreCase(ofHelm ? helmEvent : argoPhase));
    }

    /** Returns the hooks of this stage in Helm's order: by weight, then by name. Within a weight, Jobs come after the objects that they may need. */
    public List<JsonNode> hooksAmong(List<JsonNode> objects) {
        return objects.stream()
                .filter(this::has)
                .sorted(Comparator.comparingInt(Hooks::weight)
                        .thenComparing(Hooks::isJob)
                        .thenComparing(hook ->
                                Hooks.isJob(hook) ? hook.at("/metadata/name").asText() : ""))
                .toList();
    }
}
