package io.qonnect.client.analysis.doctor;

import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.DecisionLogReducer.Verdict;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.topic.Topics;
import java.util.ArrayList;
import java.util.List;

/** Checks that the {@code decisions} topic has lost no records, and that only one QONNECT installation writes to it. */
final class DecisionLogChecks {
    private DecisionLogChecks() {}

    static List<Finding> of(DiagnosisInput snapshot) {
        FederationView view = snapshot.view();
        List<Finding> findings = new ArrayList<>();
        checkTruncation(snapshot, findings);
        checkForeignRecords(view, findings);
        checkUnreadableRecords(view, findings);
        trimming(view, findings);
        if (findings.isEmpty()) {
            findings.add(Finding.ok(Area.log, "No decision is missing.").withDetail(healthySummary(snapshot)));
        }
        return findings;
    }

    /**
     * Adds a problem if the {@code decisions} topic has lost its newest records. The loss shows when an agent's report
     * or a record in the {@code placements} topic refers to a decision beyond the last one in {@code decisions}.
     */
    private static void checkTruncation(DiagnosisInput snapshot, List<Finding> findings) {
        FederationView.ReferencedStamp cited = snapshot.cited();
        Stamp end = snapshot.view().decisionState().last();
        if (cited.stamp().isAbove(end)) {
            String systemId = snapshot.view().decisionState().systemId().orElse("SYSTEM-ID");
            findings.add(Finding.problem(
                            Area.log,
                            "The newest decisions are missing from Kafka, so a lead that starts may place applications a second time.",
                            "If Kafka and etcd are both new, run `"
                                    + snapshot.commands().of("adopt-etcd " + systemId + " --etcd URL")
                                    + "` before you restore or publish. Otherwise stop the leads, and bring the decisions back from a replica or a backup.",
                            RunbookEntry.LOG_BEHIND)
                    .withDetail("The log of decisions ends at " + end.text() + ", but " + cited.by() + " cites "
                            + cited.stamp().text() + ": the log lost its end, or was replaced."));
        }
    }

    private static void checkForeignRecords(FederationView view, List<Finding> findings) {
        long foreign = view.refused(Verdict.ForeignSystem);
        if (foreign > 0) {
            findings.add(Finding.problem(
                            Area.log,
                            "Two installations of QONNECT write to one Kafka.",
                            "Stop the leads that are wrong here, or give them their own Kafka. Do not adopt.",
                            RunbookEntry.EPOCH_FLOOR)
                    .withDetail(
                            DisplayFormatter.count(foreign, "barrier") + " in the log of another installation than \""
                                    + view.decisionState().systemId().orElse("") + "\"."));
        }
    }

    private static void checkUnreadableRecords(FederationView view, List<Finding> findings) {
        long unreadable = view.refused(Verdict.Unreadable);
        if (unreadable > 0) {
            findings.add(Finding.warning(
                            Area.log,
                            "This version cannot read " + DisplayFormatter.count(unreadable, "decision")
                                    + ", and ignores what it cannot read.",
                            "Bring all parts to one version; find out who else writes to this Kafka.",
                            RunbookEntry.RECORD_UNREADABLE)
                    .withDetail("Unreadable records in " + Topics.DECISIONS + ": " + unreadable + "."));
        }
    }

    private static void trimming(FederationView view, List<Finding> findings) {
        view.lastEvent(EventReasons.LOG_TRIM_FAILED, EventReasons.LOG_TRIMMED)
                .filter(e -> e.reason().equals(EventReasons.LOG_TRIM_FAILED))
                .ifPresent(e -> findings.add(Finding.warning(
                                Area.log,
                                "Old decisions cannot be deleted, so they fill Kafka's disks.",
                                "Give the leads the right to delete them.",
                                RunbookEntry.LOG_TRIM_FAILED)
                        .withDetail(e.message() + ".")));
        view.lastEvent(EventReasons.LOG_CUT, EventReasons.LOG_TRIMMED)
                .filter(e -> e.reason().equals(EventReasons.LOG_CUT))
                .ifPresent(e -> findings.add(Finding.problem(
                                Area.log,
                                "Kafka has deleted decisions that are still needed; the lead writes them again.",
                                "Keep that lead running until its event `LogTrimmed`. Set `retention.ms` and `retention.bytes` of `"
                                        + Topics.DECISIONS + "` to -1.",
                                RunbookEntry.LOG_CUT)
                        .withSince(e.at())
                        .withDetail(e.message() + ".")));
    }

    private static String healthySummary(DiagnosisInput snapshot) {
        FederationView view = snapshot.view();
        DiagnosisInput.OffsetRange extent = snapshot.kafka().decisions();
        String records = extent == null ? "" : DisplayFormatter.count(extent.end() - extent.begin(), "record") + ", ";
        String overtaken = view.refused(Verdict.StaleEpoch) == 0
                ? ""
                : "; " + DisplayFormatter.count(view.refused(Verdict.StaleEpoch), "record")
                        + " of old leads, without effect";
        return view.decisionState().epoch() < 0
                ? "Nothing was decided yet."
                : "The log of decisions: " + records + "up to "
                        + view.decisionState().last().text() + overtaken + ".";
    }
}
