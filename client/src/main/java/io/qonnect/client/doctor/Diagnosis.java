package io.qonnect.client.doctor;

import io.qonnect.client.doctor.Finding.Level;
import io.qonnect.client.view.AppStatus;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of {@code doctor}.
 *
 * @param findings findings by area, in the order of the checks
 */
public record Diagnosis(List<Finding> findings) {
    public Diagnosis {
        findings = List.copyOf(findings);
    }

    /** Runs all checks. The checks that need Kafka are left out when Kafka does not answer. */
    public static Diagnosis of(DiagnosisInput snapshot) {
        List<Finding> findings = new ArrayList<>(KafkaChecks.of(snapshot.kafka(), snapshot.started()));
        boolean readable = snapshot.kafka().fault() == null;
        if (readable) {
            findings.addAll(DecisionLogChecks.of(snapshot));
        }
        findings.addAll(EtcdChecks.of(snapshot));
        if (readable) {
            findings.addAll(LeadChecks.of(snapshot));
            findings.addAll(ScoringChecks.of(snapshot));
            findings.addAll(MetricReadingChecks.of(snapshot));
            findings.addAll(ClusterChecks.of(snapshot));
            findings.addAll(ConnectionChecks.of(snapshot));
            findings.addAll(ApplicationChecks.of(snapshot));
            findings.addAll(ApplicationStatusChecks.of(snapshot));
            findings.addAll(VersionChecks.of(snapshot));
        }
        return new Diagnosis(findings);
    }

    /**
     * Runs only the checks of member clusters. They use the records already read, and need no inspection of the brokers
     * or etcd.
     */
    public static List<Finding> ofClusters(DiagnosisInput snapshot) {
        return ClusterChecks.of(snapshot);
    }

    /**
     * Returns every finding about one application. In contrast, {@link #of} lists only the first few findings across
     * all applications.
     */
    public static List<Finding> ofApplication(DiagnosisInput snapshot, AppStatus status) {
        List<Finding> findings = new ArrayList<>();
        snapshot.view()
                .decisionState()
                .decision(status.application())
                .ifPresent(decision -> findings.addAll(ApplicationChecks.of(decision, snapshot)));
        findings.addAll(ApplicationStatusChecks.of(status, snapshot));
        return findings;
    }

    /** Returns the number of findings of a level. */
    public long count(Level level) {
        return findings.stream().filter(f -> f.level() == level).count();
    }

    /** Whether there is no problem; there may be warnings. */
    public boolean healthy() {
        return count(Level.problem) == 0;
    }
}
