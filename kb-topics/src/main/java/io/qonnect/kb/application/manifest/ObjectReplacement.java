package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.Optional;

/**
 * An object that must be recreated under the same name, because an immutable field changes.
 *
 * @param kind its kind
 * @param name its name
 * @param fields changed immutable fields, such as {@code selector}
 * @param way how it is replaced
 */
public record ObjectReplacement(String kind, String name, String fields, Strategy way) {
    /** The method of replacement: the least harmful one that the kind allows. */
    public enum Strategy {
        /** The old pods keep running under another workload until the new ones are available. */
        SideBySide("its old pods serve until the new ones are available"),
        /** The new workload takes over the old pods and replaces them one by one, as in any roll-out. */
        Rolling("its pods are replaced one by one, and PVCs stay"),
        /** The new pods start once the last old one has ended. */
        StopFirst("its old pods end before the new ones start, so it is down for a moment; PVCs stay"),
        /** The new object is created right after the old one is deleted. */
        AtOnce("it is missing for a moment"),
        /** The object holds data and is not replaced. */
        Kept("it stays as it is, with its data. To change it, use a PVC of another name and copy the data");

        private final String meaning;

        Strategy(String meaning) {
            this.meaning = meaning;
        }
    }

    /**
     * Determines whether a change requires a replacement.
     *
     * @param before the live object, or its earlier manifest
     * @param after the new manifest of the same object
     * @param alone whether old and new pods must not run at the same time
     * @return the replacement; empty = the object can be updated in place, as far as known here
     */
    public static Optional<ObjectReplacement> of(JsonNode before, JsonNode after, boolean alone) {
        String fields = ImmutableFieldChangeDetector.changed(before, after);
        return fields.isEmpty() ? Optional.empty() : Optional.of(of(before, after, alone, fields));
    }

    /** Returns the replacement of an object after the cluster rejected a change of these fields. */
    public static ObjectReplacement of(JsonNode before, JsonNode after, boolean alone, String fields) {
        String kind = after.path("kind").asText();
        return new ObjectReplacement(
                kind, after.path("metadata").path("name").asText(), fields, way(before, after, alone));
    }

    private static Strategy way(JsonNode before, JsonNode after, boolean alone) {
        return switch (after.path("kind").asText()) {
            case "PersistentVolumeClaim" -> Strategy.Kept;
            case "Job", "DaemonSet" -> Strategy.StopFirst;
            case "StatefulSet" -> !alone && selectsOldPods(before, after) ? Strategy.Rolling : Strategy.StopFirst;
            case "Deployment" -> {
                if (!alone && selectsOldPods(before, after)) {
                    yield Strategy.Rolling;
                }
                boolean recreate = after.at("/spec/strategy/type").asText().equals("Recreate");
                yield alone || recreate ? Strategy.StopFirst : Strategy.SideBySide;
            }
            default -> Strategy.AtOnce;
        };
    }

    /** Whether the new selector matches the old pods. */
    private static boolean selectsOldPods(JsonNode before, JsonNode after) {
        JsonNode labels = before.at("/spec/template/metadata/labels");
        JsonNode selector = after.at("/spec/selector");
        return selector.path("matchExpressions").isEmpty()
                && selector.path("matchLabels").properties().stream()
                        .allMatch(label -> label.getValue().equals(labels.path(label.getKey())));
    }

    /**
     * Whether the old pods of a recreated workload must end before its new pods start. This is required if the
     * component must never run twice, or if old and new pods could write to the same volume. The second reason does not
     * apply to a StatefulSet, which already ends each pod before it starts the replacement.
     *
     * @param exclusive whether the component never runs twice
     * @param claims whether the component uses volume claims
     */
    public static boolean mustNotOverlap(String kind, boolean exclusive, boolean claims) {
        return exclusive || (claims && !kind.equals("StatefulSet"));
    }

    /**
     * Whether a component uses volume claims, to which old and new pods must not write at the same time.
     *
     * @param objects all objects of the component
     */
    public static boolean claimsVolumes(Collection<? extends JsonNode> objects) {
        return objects.stream()
                .anyMatch(object -> object.path("kind").asText().equals("PersistentVolumeClaim")
                        || !object.at("/spec/volumeClaimTemplates").isEmpty());
    }

    /** Describes the replacement in one sentence. */
    public String sentence() {
        if (way == Strategy.Kept) {
            return kind + " " + name + " cannot change its " + fields + ": " + way.meaning + ".";
        }
        return kind + " " + name + " is made anew, as its " + fields + " changes; " + way.meaning + ".";
    }
}
