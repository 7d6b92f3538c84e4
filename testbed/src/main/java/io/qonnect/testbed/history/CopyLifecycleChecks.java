package io.qonnect.testbed.history;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.history.EffectiveDecisionLog.Entry;
import io.qonnect.testbed.history.Violation.Impact;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Feeds the recorded agent reports and placement decisions to a {@link CopyTransitionChecker} in timestamp order.
 *
 * <p>This checks that each decision builds on the previous one ({@link CheckedGuarantee#C4}). It also checks that a
 * moving component leaves its old cluster only after it runs in the new one ({@link CheckedGuarantee#C7}).
 */
final class CopyLifecycleChecks {
    private CopyLifecycleChecks() {}

    /** A report with its broker timestamp in ms. */
    private record TimedReport(long at, String cluster, ComponentReport report) {}

    static void check(IndexedHistory history, ViolationCollector violations) {
        CopyTransitionChecker transitionChecker = new CopyTransitionChecker(
                history, cluster -> history.has(Topics.reports(cluster)), breach -> add(breach, history, violations));
        Deque<TimedReport> reports = reports(history, violations);
        Map<AppKey, Decision> last = new HashMap<>();
        for (Entry entry : history.log().effective()) {
            while (!reports.isEmpty()
                    && reports.getFirst().at() <= entry.record().at()) {
                TimedReport next = reports.removeFirst();
                transitionChecker.reported(next.cluster(), next.report());
            }
            AppKey application = entry.decision().application();
            if (application != null) {
                Decision before = last.put(application, entry.decision());
                transitionChecker.check(before, entry.decision());
                countTransitions(before, entry.decision(), violations);
            }
        }
    }

    /** Returns the component reports of all clusters, the oldest first. */
    private static Deque<TimedReport> reports(IndexedHistory history, ViolationCollector violations) {
        List<TimedReport> all = new ArrayList<>();
        for (String topic : history.topics()) {
            Topics.clusterOfReports(topic)
                    .ifPresent(cluster -> history.records(topic)
                            .forEach(record -> IndexedHistory.read(record, Report.class)
                                    .map(Report::component)
                                    .ifPresent(report -> all.add(new TimedReport(record.at(), cluster, report)))));
        }
        for (TimedReport one : all) {
            violations.count("component reports", 1);
            if ("StaleCommand".equals(one.report().reason())) {
                violations.count("stale commands dropped by agents", 1);
            }
        }
        all.sort(Comparator.comparingLong(TimedReport::at));
        return new ArrayDeque<>(all);
    }

    private static void countTransitions(@Nullable Decision before, Decision after, ViolationCollector violations) {
        for (Copy copy : after.copies()) {
            Copy old = EffectiveDecisionLog.copy(before, copy.component(), copy.cluster());
            if (old != null && old.state() != copy.state()) {
                violations.count("copies " + old.state() + " to " + copy.state(), 1);
            }
        }
    }

    private static void add(
            CopyTransitionChecker.RuleViolation breach, IndexedHistory history, ViolationCollector violations) {
        Stamp stamp = breach.decision().stamp();
        violations.add(
                breach.rule() == CopyTransitionChecker.Rule.Succession ? CheckedGuarantee.C7 : CheckedGuarantee.C4,
                Impact.Other,
                breach.place(),
                breach.sentence(),
                Objects.requireNonNull(history.log().effective(stamp)).record().place(),
                stamp.text());
    }
}
