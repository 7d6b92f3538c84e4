package io.qonnect.admission.change;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.ToolMarks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An object that a new version, or the deletion of its application, removes from the application. An object that only
 * moves to another component is not deleted.
 *
 * @param object the object, as {@link ObjectIds} names it
 * @param component the component that lists it now
 * @param kept whether the object stays in the cluster, because one of its {@link ToolMarks} says so
 */
public record ObjectDeletion(
        String object,
        String component,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean kept) {

    /**
     * Returns what a change removes, volume claims first.
     *
     * @param after the new version; null = the application is deleted
     */
    public static List<ObjectDeletion> of(ApplicationSpec before, @Nullable ApplicationSpec after) {
        List<ComponentSpec> remaining = after == null ? List.of() : after.components();
        Set<String> listed = new HashSet<>();
        remaining.forEach(component -> listed.addAll(ObjectIds.listedBy(component)));
        List<String> skipped = after == null ? List.of() : after.skippedObjects();
        if (after != null) {
            // the lead keeps a claim that pods still mount
            ClaimUsage usage = new ClaimUsage(after);
            remaining.forEach(component -> usage.unlisted(component.name())
                    .forEach(claim -> listed.add(ObjectIds.of("v1", "PersistentVolumeClaim", claim))));
        }
        List<ObjectDeletion> all = new ArrayList<>();
        for (ComponentSpec component : before.components()) {
            boolean ends = remaining.stream().noneMatch(other -> other.name().equals(component.name()));
            for (JsonNode manifest : component.manifests()) {
                all.add(new ObjectDeletion(
                        ObjectIds.of(manifest),
                        component.name(),
                        ToolMarks.keeps(manifest) || skipped.contains(ObjectIds.of(manifest))));
                // claims created by a StatefulSet outlive it, and are deleted only when the whole component is removed
                List<String> claims = ends ? ObjectIds.claimsOf(manifest) : List.of();
                for (int i = 0; i < claims.size(); i++) {
                    JsonNode template =
                            manifest.at("/spec/volumeClaimTemplates").path(i);
                    all.add(new ObjectDeletion(claims.get(i), component.name(), ToolMarks.keeps(template)));
                }
            }
        }
        return all.stream()
                .filter(deletion -> !listed.contains(deletion.object))
                .sorted(Comparator.comparing(deletion -> !deletion.destroysData()))
                .toList();
    }

    /**
     * Returns what a giver loses in a hand-over although no taker lists it, such as the claims of a template that the
     * taker has renamed.
     */
    public static List<ObjectDeletion> ofGiver(ApplicationSpec before, Wish after) {
        return of(before, after.spec()).stream()
                .filter(deletion -> !after.transfersOrNone().to().containsKey(deletion.object))
                .toList();
    }

    public boolean destroysData() {
        return !kept && ObjectIds.isClaim(object);
    }

    /** Returns what would happen to the object, for a dry run. */
    public String sentence() {
        String what = ObjectIds.kind(object) + " " + ObjectIds.name(object) + " of " + component;
        if (kept) {
            return what + " would be left in its cluster, because it is marked to be kept.";
        }
        return what + " would be deleted" + (destroysData() ? ", with its data." : ".");
    }

    /** Returns the names of the volume claims that are deleted with their data. */
    public static List<String> destroyedClaims(List<ObjectDeletion> deletions) {
        return deletions.stream()
                .filter(ObjectDeletion::destroysData)
                .map(deletion -> ObjectIds.name(deletion.object))
                .toList();
    }
}
