package io.qonnect.testbed.history;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.FencingDelayCalculator;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.history.EffectiveDecisionLog.Entry;
import io.qonnect.testbed.history.IndexedHistory.CopyKey;
import io.qonnect.testbed.history.Violation.Impact;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks {@link CheckedGuarantee#C7} for components that must never run in two clusters. Such a component may start in
 * a new cluster in two cases. Either it has been removed from its old cluster, or the old cluster has sent no heartbeat
 * for so long that the watchdog there must have stopped it.
 */
final class ExclusiveComponentChecks {
    private final ViolationCollector violations;

    /** The heartbeats of each cluster, keyed by their broker timestamp in ms. */
    private final Map<String, TreeMap<Long, Heartbeat>> heartbeats = new HashMap<>();

    private ExclusiveComponentChecks(IndexedHistory history, ViolationCollector violations) {
        this.violations = violations;
        for (String topic : history.topics()) {
            Topics.clusterOfReports(topic)
                    .ifPresent(cluster -> history.records(topic).forEach(r -> onRecord(cluster, r)));
        }
    }

    private void onRecord(String cluster, RecordedKafkaRecord record) {
        IndexedHistory.read(record, Report.class).ifPresent(report -> {
            Heartbeat heartbeat = report.heartbeat();
            if (heartbeat != null) {
                heartbeats.computeIfAbsent(cluster, c -> new TreeMap<>()).put(record.at(), heartbeat);
            }
        });
    }

    static void check(IndexedHistory history, ViolationCollector violations) {
        ExclusiveComponentChecks checks = new ExclusiveComponentChecks(history, violations);
        Map<AppKey, Decision> last = new HashMap<>();
        for (Entry entry : history.log().effective()) {
            AppKey application = entry.decision().application();
            if (application != null) {
                Decision before = last.put(application, entry.decision());
                if (history.isExclusive(entry.decision())) {
                    entry.decision().copies().forEach(copy -> checks.copy(application, before, copy, entry));
                }
            }
        }
    }

    private void copy(AppKey application, @Nullable Decision before, Copy copy, Entry entry) {
        Copy old = EffectiveDecisionLog.copy(before, copy.component(), copy.cluster());
        if (copy.state() != CopyState.Preparing || (old != null && old.state().runs())) {
            return;
        }
        violations.count("exclusive copies started", 1);
        for (Copy other : entry.decision().copies()) {
            boolean another = other.component().equals(copy.component())
                    && !other.cluster().equals(copy.cluster());
            if (another
                    && (other.state().runs()
                            || !isCertainlyStopped(other, entry.record().at()))) {
                violations.add(
                        CheckedGuarantee.C7,
                        Impact.Other,
                        new CopyKey(copy.cluster(), application.component(copy.component())),
                        "an exclusive copy starts while another may run",
                        entry.record().place(),
                        other.cluster());
            }
        }
    }

    private boolean isCertainlyStopped(Copy copy, long at) {
        Map.Entry<Long, Heartbeat> heartbeat =
                heartbeats.getOrDefault(copy.cluster(), new TreeMap<>()).floorEntry(at);
        Optional<Duration> after =
                heartbeat == null ? Optional.empty() : FencingDelayCalculator.after(copy, heartbeat.getValue());
        return after.isPresent() && at - heartbeat.getKey() >= after.get().toMillis();
    }
}
