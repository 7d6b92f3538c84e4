package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.cluster.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Last observed state of a pod.
 *
 * @param owner owner according to its labels
 * @param name name of the pod
 * @param node node it is bound to; empty = none yet
 * @param controller name of the object that controls it; empty = none
 * @param revision {@code pod-template-generation} for pods of a DaemonSet, otherwise {@code controller-revision-hash}
 *     or {@code pod-template-hash}; empty = none
 * @param requests resources that the scheduler counts for it
 * @param finished whether it has succeeded or failed
 * @param deleting whether it is being deleted
 * @param ready whether it is ready
 * @param issue why it does not start; null = its status does not say
 * @param trials stability periods of its running containers
 * @param end its result; null = it has not ended
 * @param claims names of the volume claims that it mounts
 * @param summary what its status says to people; null = not known
 * @param extendedRequests the GPUs and other extended resources that it requests
 * @param proxied whether it has Istio's proxy
 */
@Value.Builder
@RecordStyle
public record PodView(
        ObjectOwner owner,
        String name,
        String node,
        String controller,
        String revision,
        Resources requests,
        boolean finished,
        boolean deleting,
        boolean ready,
        @Nullable HealthIssue issue,
        List<StabilityPeriod> trials,
        @Nullable PodTermination end,
        List<String> claims,
        @Nullable PodSummary summary,
        Map<String, Long> extendedRequests,
        int priority,
        boolean proxied)
        implements WithPodView {

    public String id() {
        return owner.namespace() + "/" + name;
    }

    public ObjectRef ref() {
        return new ObjectRef("v1", "Pod", owner.namespace(), name);
    }

    boolean bound() {
        return !node.isEmpty();
    }

    /** Returns whether the pod counts towards the replicas of its workload. */
    public boolean live() {
        return !finished && !deleting;
    }

    /** Returns whether the pod is not ready, or has only recently become ready after a container restart. */
    boolean isUnhealthy(Instant now, Duration least) {
        return !ready
                || trials.stream()
                        .anyMatch(trial ->
                                trial.death() != null && trial.endsAt(least).isAfter(now));
    }

    /** Returns the workload that controls the pod, derived from the naming rules for pods and their revisions. */
    public ObjectRef workload() {
        String namespace = owner.namespace();
        if (revision.isEmpty()) {
            return new ObjectRef("batch/v1", "Job", namespace, controller);
        }
        if (controller.endsWith("-" + revision)) {
            String name = controller.substring(0, controller.length() - revision.length() - 1);
            return new ObjectRef("apps/v1", "Deployment", namespace, name);
        }
        String kind = revision.startsWith(controller + "-") ? "StatefulSet" : "DaemonSet";
        return new ObjectRef("apps/v1", kind, namespace, controller);
    }

    /**
     * Returns a copy of the pod whose containers count as running without failure from {@code then} at the earliest.
     */
    PodView withStableSince(Instant then) {
        return withTrials(trials.stream().map(trial -> trial.notBefore(then)).toList());
    }

    /** Returns whether any of its containers is running. */
    public boolean runs() {
        return !trials.isEmpty();
    }

    /**
     * Returns whether the pod is ready and has been stable for long enough.
     *
     * @param before result of the pod of the same controller that ended last; null = none has ended
     */
    boolean isReadyAndStable(@Nullable PodTermination before, Instant now, Duration least) {
        return ready
                && trials(before).stream()
                        .noneMatch(trial -> trial.endsAt(least).isAfter(now));
    }

    /**
     * Returns how long each container must run before the pod counts as available. A Job replaces a failed pod instead
     * of restarting its container, so a failure of the previous pod counts like a restart. If the previous pod
     * succeeded, no wait is needed and the list is empty.
     *
     * @param before result of the previous pod; null = there was none
     */
    List<StabilityPeriod> trials(@Nullable PodTermination before) {
        if (before == null) {
            return trials;
        }
        return before.failure() == null
                ? List.of()
                : trials.stream().map(trial -> trial.after(before)).toList();
    }
}
