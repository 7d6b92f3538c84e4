package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingReason;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what keeps a component from serving as it should. {@link HealthChecks} then says what users suffer from it. */
final class ApplicationChecks {

    static final Duration STUCK_AFTER = Duration.ofMinutes(5);

    private ApplicationChecks() {}

    /** Returns the findings about one component, the reason why it cannot be placed first. Of its sites, only the first with a finding is reported. */
    static List<Finding> of(DiagnosisInput snapshot, AppKey application, String component) {
        Decision decision =
                snapshot.view().decisionState().decision(application).orElse(null);
        if (decision == null) {
            return List.of();
        }
        Subject subject = Subject.of(application, component);
        List<Copy> copies = decision.copiesOf(component);
        boolean runs = copies.stream().anyMatch(copy -> copy.state().runs());
        // a site that is cordoned or has never reported is a finding about its cluster, unless the component runs
        // nowhere
        Stream<Finding> pending = decision.pending().stream()
                .filter(one -> one.component().equals(component)
                        && !one.has(PendingReason.SPREAD_AWAITED)
                        && !one.awaitsDataMove()
                        && !one.has(PendingReason.DATA_MOVE_FAILED)
                        && !(one.slot().isSite() && runs))
                .limit(1)
                .map(one -> PendingChecks.of(snapshot, decision, one));
        Stream<Finding> ofCopies = copies.stream()
                .flatMap(copy -> copy(DisplayFormatter.app(application), decision, copy, snapshot).stream()
                        .map(finding -> finding.withSubjects(subject, Subject.cluster(copy.cluster()))
                                .withRemedies(new Remedy(Remedy.Kind.inspect, subject))))
                .limit(copies.stream().anyMatch(copy -> copy.slot().isSite()) ? 1 : Long.MAX_VALUE);
        return Stream.of(pending, ofCopies, DataChecks.of(snapshot, application.component(component)).stream())
                .flatMap(findings -> findings)
                .toList();
    }

    private static Optional<Finding> copy(String app, Decision decision, Copy copy, DiagnosisInput snapshot) {
        FederationView view = snapshot.view();
        if (copy.slot().isSite() && view.isOffline(copy.cluster())) {
            return Optional.empty();
        }
        Optional<ComponentReport> report = view.report(
                        copy.cluster(),
                        new ComponentKey(Objects.requireNonNull(decision.application()), copy.component()))
                .filter(r -> !r.stamp().isBelow(copy.stamp()));
        String where = app + "/" + copy.component() + " in " + copy.cluster();
        String describe = "See what its objects and pods say, and correct that: `"
                + snapshot.commands().of("describe app " + app) + "`.";
        Optional<ComponentReport> refused =
                report.filter(r -> r.condition() == CopyCondition.Blocked || r.condition() == CopyCondition.Failed);
        if (refused.isPresent() && copy.state().runs()) {
            ComponentReport refusalReport = refused.get();
            String message = refusalReport.message();
            return Optional.of(Finding.warning(
                            Area.applications,
                            where
                                    + (refusalReport.condition() == CopyCondition.Failed
                                            ? " has failed"
                                            : " is blocked")
                                    + (message == null ? "." : ": " + DisplayFormatter.plain(message)),
                            describe,
                            RunbookEntry.ofComponent(refusalReport.reason())
                                    .orElse(
                                            refusalReport.condition() == CopyCondition.Failed
                                                    ? RunbookEntry.COPY_FAILED
                                                    : RunbookEntry.ALREADY_EXISTS))
                    .withHarm(Harm.atRisk));
        }
        Duration since = Duration.between(decision.at(), snapshot.at());
        // what is left in a cluster that does not report is a part of the finding about that cluster
        boolean reports = view.silences().of(copy.cluster()).isEmpty() && copy.state() != CopyState.Stranded;
        // copying data may take long, and has its own deadlines
        boolean movesData = copy.state() == CopyState.Retired && decision.transfer(copy.component()) != null;
        if (copy.state() != CopyState.Serving && !movesData && reports && since.compareTo(STUCK_AFTER) > 0) {
            boolean starts = copy.state() == CopyState.Preparing;
            return Optional.of(Finding.warning(
                            Area.applications,
                            where
                                    + (starts
                                            ? " has been starting for "
                                            : copy.data() != null
                                                    ? " has been cleaning up after a move for "
                                                    : " has been stopping for ")
                                    + DisplayFormatter.span(since) + ".",
                            describe,
                            RunbookEntry.COPY_STUCK)
                    .withHarm(starts ? Harm.atRisk : Harm.operator)
                    .withSince(decision.at())
                    .withDetail("The copy is " + copy.state() + ": " + DisplayFormatter.plain(copy.reason())));
        }
        return Optional.empty();
    }
}
