package io.qonnect.agent.inventory;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.Stamp;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Records the last command and the Kubernetes objects of one component. Written before the first object is touched.
 *
 * @param stamp sequence number ({@link Stamp}) of the newest command that the agent began to execute; commands with a
 *     lower one are dropped
 * @param generation version of the application in that command
 * @param action action of this command
 * @param objects every object that may exist because of this or an earlier command, sorted; for a component that is
 *     gone, the volume claims that were kept with their data
 * @param goneSince when a stopped component was first seen to be gone, by the agent's clock; null = not gone
 * @param jobs Jobs created since the component was last gone from this cluster, by name
 * @param claimed name prefixes of the claims that the component's StatefulSets create, each consisting of the claim
 *     template's name, a dash and the StatefulSet's name
 * @param givenUp former objects of the component that another component has taken over or that were left running. Their
 *     pods may still have this component's labels
 * @param orphaned whether the component was stopped by a deletion that leaves everything running
 * @param unproven whether an autoscaler may scale the component to zero, and no pod of this generation has been
 *     available here yet
 * @param details further facts about the objects; an earlier release of the agent drops them
 */
@Value.Builder
@RecordStyle
public record InventoryEntry(
        Stamp stamp,
        long generation,
        Command.Action action,
        List<ObjectRef> objects,
        @Nullable Instant goneSince,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, CreatedJob> jobs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> claimed,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ObjectRef> givenUp,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean orphaned,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean unproven,
        EntryDetails details)
        implements WithInventoryEntry {
    public InventoryEntry {
        objects = objects.stream().sorted().distinct().toList();
        details = details == null ? EntryDetails.NONE : details;
        jobs = jobs == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(jobs));
        claimed = claimed == null ? Set.of() : Collections.unmodifiableSet(new TreeSet<>(claimed));
        givenUp = givenUp == null
                ? List.of()
                : givenUp.stream().sorted().distinct().toList();
    }

    /** Returns whether the object is a Job that this inventory entry records as already created. */
    public boolean hasCreatedJob(ObjectRef ref) {
        return ref.kind().equals("Job") && ref.group().equals("batch") && jobs.containsKey(ref.name());
    }

    /** Returns whether this inventory entry lists the object, in any API version. */
    public boolean has(ObjectRef ref) {
        return objects.stream().anyMatch(ref::isSameObjectAs);
    }

    /**
     * Returns a copy of this inventory entry in which the given objects are moved to {@code givenUp}: they stay in the
     * cluster but no longer belong to the component.
     */
    public InventoryEntry givingUp(Collection<ObjectRef> refs) {
        List<ObjectRef> left = objects.stream()
                .filter(ref -> refs.stream().noneMatch(ref::isSameObjectAs))
                .toList();
        Map<String, CreatedJob> leftJobs = new TreeMap<>(jobs);
        refs.stream().filter(this::hasCreatedJob).forEach(job -> leftJobs.remove(job.name()));
        return new InventoryEntryBuilder()
                .from(this)
                .objects(left)
                .jobs(leftJobs)
                .givenUp(Stream.concat(givenUp.stream(), refs.stream()).toList())
                .details(details.withoutClaimsOf(refs))
                .build();
    }

    /**
     * Returns whether a workload no longer belongs to the component. The component can count as gone even while pods of
     * such a workload still run.
     */
    public boolean gaveUp(ObjectRef workload) {
        return orphaned || givenUp.stream().anyMatch(workload::isOrIsRunOf);
    }

    /** Returns the inventory entry for a component that is gone and has left only the given objects. */
    public InventoryEntry gone(Instant since, List<ObjectRef> left) {
        return new InventoryEntryBuilder()
                .from(this)
                .objects(left)
                .goneSince(goneSince == null ? since : goneSince)
                .jobs(Map.of())
                .claimed(left.isEmpty() ? Set.of() : claimed)
                .build();
    }

    /** Returns the volume claims that were kept when the component was removed. */
    public List<ObjectRef> kept() {
        return goneSince == null
                ? List.of()
                : objects.stream().filter(ref -> ObjectIds.isClaim(ref.id())).toList();
    }

    /**
     * Returns a copy of the inventory entry that records that a pod of this generation has been available, so the
     * component may be scaled to zero.
     */
    public InventoryEntry withStartupVerified() {
        return withUnproven(false);
    }

    public InventoryEntry withDetails(UnaryOperator<EntryDetails> change) {
        return withDetails(change.apply(details));
    }
}
