package io.qonnect.agent.observe;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.application.manifest.SecretValueRedactor;
import io.qonnect.kb.report.ContainerExit;
import io.qonnect.kb.report.CopyDetails;
import io.qonnect.kb.report.ObjectReport;
import io.qonnect.kb.report.ObjectReport.State;
import io.qonnect.kb.report.PodReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the objects and pods of a component for people, from what the watches show. It causes no request. */
public final class CopyDetailsFinder {
    /** Number of pods whose last words are reported. Further replicas usually say the same. */
    private static final int MAX_LAST_WORDS = 3;

    /** Number of ended pods that are listed, so that old runs and evicted pods leave room for those that run. */
    private static final int MAX_ENDED_PODS = 3;

    private final ObservedCluster observed;
    private final UnaryOperator<String> redactor;

    /** How much a pod needs attention, the most first. */
    private enum Urgency {
        TROUBLED,
        FAILED,
        STARTING,
        RESTARTED,
        RUNNING,
        TERMINATING,
        COMPLETED
    }

    private record JudgedPod(
            PodSummary summary, Urgency urgency, @Nullable HealthIssue issue) {
        boolean isTroubled() {
            return urgency == Urgency.TROUBLED || urgency == Urgency.FAILED;
        }

        boolean hasEnded() {
            return urgency == Urgency.FAILED || urgency == Urgency.COMPLETED;
        }

        Instant created() {
            return Objects.requireNonNullElse(summary.report().created(), Instant.EPOCH);
        }
    }

    /**
     * Creates the finder.
     *
     * @param redactor hides the values of Secrets in a text that others wrote
     */
    public CopyDetailsFinder(ObservedCluster observed, UnaryOperator<String> redactor) {
        this.observed = observed;
        this.redactor = redactor;
    }

    /**
     * Returns the details of a component.
     *
     * @param owners the component, and the objects for which operators create its pods
     * @param stopping whether the component is being removed, so that an object that is gone is not missing
     */
    public CopyDetails find(List<ObjectOwner> owners, List<ObjectRef> refs, boolean stopping) {
        List<ObjectReport> objects = refs.stream()
                .map(this::object)
                .filter(object -> !stopping || (object.state() != State.Missing && object.state() != State.Unknown))
                .sorted(Comparator.comparing(ObjectReport::state))
                .toList();
        List<JudgedPod> pods = owners.stream()
                .flatMap(owner -> observed.podsOf(owner).stream())
                .flatMap(pod -> Stream.ofNullable(pod.summary()).map(summary -> judge(pod, summary)))
                .sorted(Comparator.comparing(JudgedPod::urgency)
                        .thenComparing(
                                pod -> pod.hasEnded() ? pod.created() : Instant.EPOCH, Comparator.reverseOrder()))
                .toList();
        List<PodReport> listed = new ArrayList<>();
        int ended = 0;
        int quoted = 0;
        int moreTroubled = 0;
        for (JudgedPod pod : pods) {
            if (listed.size() < CopyDetails.MAX_PODS && (!pod.hasEnded() || ended++ < MAX_ENDED_PODS)) {
                listed.add(report(pod, !pod.summary().lastWords().isBlank() && quoted++ < MAX_LAST_WORDS));
            } else if (pod.isTroubled()) {
                moreTroubled++;
            }
        }
        return new CopyDetails(objects, 0, listed, pods.size() - listed.size(), moreTroubled);
    }

    private JudgedPod judge(PodView pod, PodSummary summary) {
        PodTermination end = pod.end();
        if (pod.deleting()) {
            return new JudgedPod(summary, Urgency.TERMINATING, null);
        }
        if (end != null) {
            return end.failure() == null
                    ? new JudgedPod(summary, Urgency.COMPLETED, null)
                    : new JudgedPod(summary, Urgency.FAILED, withoutLastWords(end.failure(), pod, summary));
        }
        if (pod.finished()) {
            // a pod of an adopted workload has no owner labels, so its end was not read
            return new JudgedPod(
                    summary, summary.crash() == null ? Urgency.COMPLETED : Urgency.FAILED, summary.crash());
        }
        if (pod.ready()) {
            return new JudgedPod(
                    summary, summary.crash() == null ? Urgency.RUNNING : Urgency.RESTARTED, summary.crash());
        }
        HealthIssue found = PodDiagnoser.of(pod, null, observed);
        HealthIssue own = found == null ? summary.crash() : withoutLastWords(found, pod, summary);
        HealthIssue issue = own == null
                ? null
                : own.and(observed.cause(pod).map(HealthIssue::message).orElse(null));
        return new JudgedPod(summary, issue == null || issue.pausing() ? Urgency.STARTING : Urgency.TROUBLED, issue);
    }

    /** Replaces an issue that quotes the last words by one that does not, because they have a field of their own. */
    private HealthIssue withoutLastWords(HealthIssue issue, PodView pod, PodSummary summary) {
        HealthIssue crash = summary.crash();
        return crash != null && crash.reason().equals(issue.reason())
                ? PodDiagnoser.withEvents(crash, observed.eventsFor(pod.ref()))
                : issue;
    }

    private PodReport report(JudgedPod pod, boolean withLastWords) {
        PodReport report = pod.summary().report().withTroubled(pod.isTroubled()).withMessage(message(pod.issue()));
        ContainerExit exit = report.exit();
        return exit != null && withLastWords ? report.withExit(exit.withLastWords(lastWords(pod.summary()))) : report;
    }

    private ObjectReport object(ObjectRef ref) {
        if (ComponentConditionEvaluator.WORKLOADS.contains(ref.kind()) && !ObjectView.isWaitedFor(ref)) {
            WorkloadView present = observed.workload(ref);
            WorkloadView workload = present == null ? observed.finished(ref) : present;
            return workload == null
                    ? new ObjectReport(ref.kind(), ref.name(), State.Missing, null)
                    : new ObjectReport(ref.kind(), ref.name(), state(workload), message(workload.failure()));
        }
        ObjectView object = observed.seenObject(ref);
        return object == null
                ? new ObjectReport(ref.kind(), ref.name(), observed.isListed(ref) ? State.Missing : State.Unknown, null)
                : new ObjectReport(ref.kind(), ref.name(), state(object), message(object.issue()));
    }

    private State state(WorkloadView workload) {
        if (workload.deleting()) {
            return State.Terminating;
        }
        if (workload.complete()) {
            return State.Complete;
        }
        HealthIssue failure = workload.failure();
        HealthIssue worst = workload.finished() ? failure : new WorkloadPodEvaluator(workload, observed).healthIssue();
        if (worst != null && worst.lasting()) {
            return State.Failed;
        }
        if (workload.stage() == WorkloadView.Stage.Suspended || (failure != null && failure.pausing())) {
            return State.Suspended;
        }
        boolean ready = !workload.ref().kind().equals("Job") && workload.observed() && workload.rolledOut();
        return ready ? State.Ready : State.Progressing;
    }

    private static State state(ObjectView object) {
        CronJobView cronJob = object.cronJob();
        if (object.deleting()) {
            return State.Terminating;
        }
        if (cronJob != null && cronJob.suspended()) {
            return State.Suspended;
        }
        return switch (object.health()) {
            case Failed -> State.Failed;
            case InProgress -> State.Progressing;
            case Current ->
                object.awaitsAddress()
                        ? State.Progressing
                        : ObjectView.isWaitedFor(object.ref()) || object.addresses() != null
                                ? State.Ready
                                : State.Applied;
        };
    }

    private @Nullable String message(@Nullable HealthIssue issue) {
        return issue == null ? null : redactor.apply(issue.message());
    }

    /** Returns the last words without Secrets. The kubelet keeps only the end of a long message, so it may begin within a value. */
    private String lastWords(PodSummary pod) {
        String cut = SecretValueRedactor.OMISSION;
        String redacted = redactor.apply(cut + pod.lastWords());
        return redacted.substring(Math.min(cut.length(), redacted.length()));
    }
}
