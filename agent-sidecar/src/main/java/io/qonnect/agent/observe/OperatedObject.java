package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Judges an object whose pods an operator creates. The operator only asks them to be ready; here they must be stable, too. */
public final class OperatedObject {
    private final ObjectView seen;
    private final ObjectView status;
    private final OperatedPods operated;
    private final ObservedCluster watched;
    private final List<PodView> live;

    private OperatedObject(ObjectView seen, OperatedPods own, ObservedCluster watched) {
        ObjectView detail = own.detail() == null ? null : watched.object(own.detail());
        this.seen = seen;
        this.status = detail == null ? seen : detail;
        this.operated = Objects.requireNonNullElse(status.operated(), own);
        this.watched = watched;
        this.live = watched.podsOf(own.owner()).stream().filter(PodView::live).toList();
    }

    /** Returns the judge of an object; empty = it was not seen, or has no such pods. */
    public static Optional<OperatedObject> of(ObjectRef ref, ObservedCluster watched) {
        ObjectView seen = ObjectView.isWaitedFor(ref) ? watched.object(ref) : null;
        OperatedPods own = seen == null ? null : seen.operated();
        return seen == null || own == null ? Optional.empty() : Optional.of(new OperatedObject(seen, own, watched));
    }

    public ObjectRef ref() {
        return seen.ref();
    }

    public OperatedPods pods() {
        return operated;
    }

    /** Returns the state of the object's present build; null = it has none, or the build was not read yet. */
    public @Nullable BuildResult build() {
        BuildResult result = watched.build(seen.ref());
        return result != null && result.build().equals(operated.build()) ? result : null;
    }

    /** Whether the operator calls the object ready, and every wanted pod of its newest version has proved itself. */
    boolean isWell() {
        return seen.health() == ObjectView.Health.Current
                && live.stream().allMatch(pod -> pod.proven(null, watched.now(), watched.least()))
                && (!operated.permanent()
                        || live.stream().filter(this::isNewest).count() >= operated.wanted());
    }

    /** Returns the ready pods. As for a Deployment, they count before they are stable. */
    int ready() {
        if (live.isEmpty() && !operated.permanent()) {
            return seen.health() == ObjectView.Health.Current ? operated.wanted() : 0;
        }
        return (int) live.stream().filter(PodView::ready).count();
    }

    int wanted() {
        return operated.permanent() ? operated.wanted() : Math.max(operated.wanted(), ready());
    }

    /** Whether the pods have nodes. The operator may build for minutes before there is a pod. */
    boolean isScheduled() {
        return isWell()
                || (operated.permanent()
                        ? live.stream().filter(PodView::bound).count() >= Math.max(1, operated.wanted())
                        : operated.wanted() > 0);
    }

    /** Returns why the object is not well: a failed build, else the reason of a pod, else the operator's own words. */
    @Nullable
    HealthIssue trouble() {
        BuildResult build = build();
        if (build != null && build.failure() != null) {
            return new HealthIssue("BuildFailed", seen.ref().text() + ": " + build.failure(), true);
        }
        HealthIssue ofPods =
                live.stream().filter(this::isNewest).map(this::diagnosis).reduce(null, HealthIssue::worse);
        HealthIssue own = seen.deleting() || status.trouble() == null ? seen.trouble() : status.trouble();
        if (own != null && own.lasting() && seen.health() != ObjectView.Health.Failed) {
            return null; // the detail is of an earlier version
        }
        if (ofPods != null && (own == null || !own.lasting())) {
            return ofPods.and(operated.hint());
        }
        return own;
    }

    private @Nullable HealthIssue diagnosis(PodView pod) {
        HealthIssue issue = PodDiagnosis.of(pod, null, watched);
        HealthIssue cause = watched.cause(pod).orElse(null);
        if (cause != null && cause.lasting()) {
            return new HealthIssue(cause.reason(), seen.ref().text() + ": " + cause.message(), true);
        }
        return issue == null || cause == null ? issue : issue.and(cause.message());
    }

    /** Whether the object has taken an image from another cluster, and a node cannot pull an image for it. */
    public boolean lacksTakenImage() {
        return operated.taken() != null
                && live.stream()
                        .map(PodView::trouble)
                        .anyMatch(trouble -> trouble != null && HealthIssue.FAILED_PULL.contains(trouble.reason()));
    }

    /** Returns a pod that has crashed and whose log was not read yet. */
    public Optional<ObjectRef> unexplainedCrash() {
        return live.stream()
                .filter(pod -> isNewest(pod) && !pod.ready() && !watched.hasReadLog(pod))
                .filter(pod -> Optional.ofNullable(PodDiagnosis.of(pod, null, watched))
                        .filter(issue -> issue.reason().equals("CrashLoopBackOff"))
                        .isPresent())
                .map(PodView::ref)
                .findFirst();
    }

    private boolean isNewest(PodView pod) {
        return operated.revision().isEmpty() || pod.revision().equals(operated.revision());
    }
}
