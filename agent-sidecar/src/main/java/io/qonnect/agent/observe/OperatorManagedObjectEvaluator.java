package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the health of an object whose pods an operator creates. The operator only requires the pods to be ready;
 * this class also requires them to be stable.
 */
public final class OperatorManagedObjectEvaluator {
    private final ObjectView observed;
    private final ObjectView status;
    private final OperatorManagedPods operated;
    private final ObservedCluster observedCluster;
    private final List<PodView> live;

    private OperatorManagedObjectEvaluator(
            ObjectView observed, OperatorManagedPods own, ObservedCluster observedCluster) {
        ObjectView detail = own.detail() == null ? null : observedCluster.object(own.detail());
        this.observed = observed;
        this.status = detail == null ? observed : detail;
        this.operated = Objects.requireNonNullElse(status.operated(), own);
        this.observedCluster = observedCluster;
        this.live = observedCluster.podsOf(own.owner()).stream()
                .filter(PodView::live)
                .toList();
    }

    /** Returns the evaluator for an object; empty = the object was not observed, or no operator creates pods for it. */
    public static Optional<OperatorManagedObjectEvaluator> of(ObjectRef ref, ObservedCluster observedCluster) {
        ObjectView observed = ObjectView.isWaitedFor(ref) ? observedCluster.object(ref) : null;
        OperatorManagedPods own = observed == null ? null : observed.operated();
        return observed == null || own == null
                ? Optional.empty()
                : Optional.of(new OperatorManagedObjectEvaluator(observed, own, observedCluster));
    }

    public ObjectRef ref() {
        return observed.ref();
    }

    public OperatorManagedPods pods() {
        return operated;
    }

    /** Returns the state of the object's present build; null = it has none, or the build was not read yet. */
    public @Nullable ImageBuildResult build() {
        ImageBuildResult result = observedCluster.build(observed.ref());
        return result != null && result.build().equals(operated.build()) ? result : null;
    }

    /**
     * Returns whether the operator reports the object as ready, and every wanted pod of its newest version is ready and
     * stable.
     */
    boolean isHealthy() {
        return observed.health() == ObjectView.Health.Current
                && live.stream()
                        .allMatch(pod ->
                                pod.isReadyAndStable(null, observedCluster.now(), observedCluster.minStability()))
                && (!operated.permanent()
                        || live.stream().filter(this::isNewest).count() >= operated.wanted());
    }

    /** Returns the number of ready pods. As with a Deployment, a pod counts as ready before it is stable. */
    int ready() {
        if (live.isEmpty() && !operated.permanent()) {
            return observed.health() == ObjectView.Health.Current ? operated.wanted() : 0;
        }
        return (int) live.stream().filter(PodView::ready).count();
    }

    int wanted() {
        return operated.permanent() ? operated.wanted() : Math.max(operated.wanted(), ready());
    }

    /** Returns whether the pods are bound to nodes. The operator may build for minutes before there is a pod. */
    boolean isScheduled() {
        return isHealthy()
                || (operated.permanent()
                        ? live.stream().filter(PodView::bound).count() >= Math.max(1, operated.wanted())
                        : operated.wanted() > 0);
    }

    /**
     * Returns why the object is not healthy: a failed build, or else the issue of a pod, or else the operator's own
     * message.
     */
    @Nullable
    HealthIssue healthIssue() {
        ImageBuildResult build = build();
        if (build != null && build.failure() != null) {
            return HealthIssue.lasting("BuildFailed", observed.ref().text() + ": " + build.failure());
        }
        HealthIssue ofPods =
                live.stream().filter(this::isNewest).map(this::diagnosis).reduce(null, HealthIssue::worse);
        HealthIssue own = observed.deleting() || status.issue() == null ? observed.issue() : status.issue();
        if (own != null && own.lasting() && observed.health() != ObjectView.Health.Failed) {
            // Ignore an outdated failure. The failure comes from a second object, such as the Integration of a Pipe.
            // The object itself is not Failed, so the failure belongs to an earlier version.
            return null;
        }
        if (ofPods != null && (own == null || !own.lasting())) {
            return ofPods.and(operated.hint());
        }
        return QuotaRefusal.explained(observed.ref(), own);
    }

    private @Nullable HealthIssue diagnosis(PodView pod) {
        HealthIssue issue = PodDiagnoser.of(pod, null, observedCluster);
        HealthIssue cause = observedCluster.cause(pod).orElse(null);
        if (cause != null && cause.lasting()) {
            return HealthIssue.lasting(cause.reason(), observed.ref().text() + ": " + cause.message());
        }
        return issue == null || cause == null ? issue : issue.and(cause.message());
    }

    /** Returns whether the object reuses an image from another cluster, and one of its pods fails to pull an image. */
    public boolean cannotPullReusedImage() {
        return operated.taken() != null
                && live.stream()
                        .map(PodView::issue)
                        .anyMatch(healthIssue ->
                                healthIssue != null && HealthIssue.FAILED_PULL.contains(healthIssue.reason()));
    }

    /** Returns a pod that has crashed and whose log was not read yet. */
    public Optional<ObjectRef> unexplainedCrash() {
        return live.stream()
                .filter(pod -> isNewest(pod) && !pod.ready() && !observedCluster.hasReadLog(pod))
                .filter(pod -> Optional.ofNullable(PodDiagnoser.of(pod, null, observedCluster))
                        .filter(issue -> issue.reason().equals("CrashLoopBackOff"))
                        .isPresent())
                .map(PodView::ref)
                .findFirst();
    }

    private boolean isNewest(PodView pod) {
        return operated.revision().isEmpty() || pod.revision().equals(operated.revision());
    }
}
