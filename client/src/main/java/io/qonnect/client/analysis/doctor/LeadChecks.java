package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.store.LeadTermCollector.Term;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks whether there is a leader, and whether the leader changes too often. */
final class LeadChecks {
    /**
     * The number of leader elections within {@link #RECENTLY} at which {@code doctor} warns that the leader changes too
     * often.
     */
    private static final int MANY_TERMS = 4;

    private static final Duration RECENTLY = Duration.ofMinutes(10);

    /**
     * How long an {@code epoch-floor} event is reported as a problem. A replica that is barred from leading repeats the
     * event every few seconds, so an older event means that the problem is over.
     */
    private static final Duration REPEATED_WITHIN = Duration.ofMinutes(1);

    private static final Impact AWAY = Impact.withoutVictims(
            "QONNECT makes no decisions",
            "No lead is at work, the process that chooses clusters. Applications keep running where they are.");

    private LeadChecks() {}

    static List<Finding> of(DiagnosisInput snapshot) {
        List<Finding> findings = new ArrayList<>();
        Optional<DiagnosisInput.Etcd> member =
                snapshot.etcd().stream().filter(m -> m.fault() == null).findFirst();
        List<Term> terms = snapshot.view().terms();
        Optional<Term> newest = terms.isEmpty() ? Optional.empty() : Optional.of(terms.getLast());
        excludedLead(snapshot, findings);
        member.ifPresentOrElse(
                m -> lease(m, newest, snapshot, findings),
                () -> UndoneDutyFinder.oldest(snapshot)
                        .ifPresent(duty -> findings.add(
                                away(snapshot).withSince(duty.since()).withDetail(duty.detail()))));
        frequentTerms(terms, snapshot, findings);
        if (findings.isEmpty() && newest.isPresent()) {
            Term term = newest.get();
            findings.add(Finding.ok(
                            Area.lead,
                            term.lead() + (member.isPresent() ? " leads; it took over " : " led last; it took over ")
                                    + ago(term, snapshot) + " ago.")
                    .withDetail("Epoch " + term.epoch() + "; " + DisplayFormatter.count(term.decisions(), "decision")
                            + " since it began to lead."));
        }
        return findings;
    }

    private static void lease(
            DiagnosisInput.Etcd member, Optional<Term> newest, DiagnosisInput snapshot, List<Finding> findings) {
        DiagnosisInput.LeaseHolder holder = member.lead();
        if (holder == null) {
            findings.add(away(snapshot)
                    .withSince(UndoneDutyFinder.oldest(snapshot)
                            .map(UndoneDutyFinder.Duty::since)
                            .orElse(null))
                    .withDetail("No lead holds the lease in etcd at " + member.endpoint() + "."));
            return;
        }
        long epoch = member.epoch();
        if (newest.isEmpty() || newest.get().epoch() < epoch) {
            findings.add(Finding.warning(
                            Area.lead,
                            holder.name() + " is elected, and has not begun to decide.",
                            "Look again in some seconds. If it stays so, see what it says: "
                                    + snapshot.logLocation(holder.name()) + ".",
                            RunbookEntry.TERM_ENDED)
                    .withDetail("It holds the lease of epoch " + epoch + ", and has not begun to lead."));
        }
    }

    /**
     * Adds a problem if a recent {@code epoch-floor} event shows that a replica is barred from leading, for example
     * because etcd was restored and gave it too low an epoch.
     */
    private static void excludedLead(DiagnosisInput snapshot, List<Finding> findings) {
        Optional<Event> last = snapshot.view().lastEvent(EventReasons.EPOCH_FLOOR, EventReasons.LEADER_CHANGED);
        last.filter(e -> e.reason().equals(EventReasons.EPOCH_FLOOR))
                .filter(e -> Duration.between(e.at(), snapshot.at()).compareTo(REPEATED_WITHIN) <= 0)
                .ifPresent(e -> findings.add(Finding.problem(
                                Area.lead,
                                "A lead is elected, but must not decide: etcd and Kafka do not belong together.",
                                "There are two possible causes; the runbook tells how to distinguish and resolve them.",
                                RunbookEntry.EPOCH_FLOOR)
                        .withDetail(e.message() + ".")));
    }

    private static void frequentTerms(List<Term> terms, DiagnosisInput snapshot, List<Finding> findings) {
        long recent = terms.stream()
                .filter(t -> t.since().isAfter(snapshot.at().minus(RECENTLY)))
                .count();
        if (recent >= MANY_TERMS) {
            findings.add(Finding.warning(
                    Area.lead,
                    "QONNECT chose its lead " + recent + " times within " + DisplayFormatter.span(RECENTLY)
                            + ", and decided nothing during each change.",
                    "Look at Kafka and etcd. The events say why each lead stopped.",
                    RunbookEntry.TERM_ENDED));
        }
    }

    private static String ago(Term term, DiagnosisInput snapshot) {
        return DisplayFormatter.span(Duration.between(term.since(), snapshot.at()));
    }

    private static Finding away(DiagnosisInput snapshot) {
        return Finding.problem(
                        Area.lead,
                        AWAY.title() + ". " + AWAY.cause(),
                        "See whether a lead runs and reaches etcd, and start one if not. Read "
                                + snapshot.logLocation("lead-1") + ".",
                        RunbookEntry.TERM_ENDED)
                .withImpact(AWAY);
    }
}
