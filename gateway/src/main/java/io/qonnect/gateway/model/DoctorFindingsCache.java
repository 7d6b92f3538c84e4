package io.qonnect.gateway.model;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.client.analysis.doctor.Finding;
import io.qonnect.client.status.sources.ReceivedReading;
import io.qonnect.client.store.FederationView;
import java.time.Instant;
import java.util.List;

/**
 * The findings of {@code doctor} that require inspecting the brokers or all applications, and are therefore refreshed
 * periodically instead of for each request. Thread safe.
 */
public final class DoctorFindingsCache {
    private static final SuggestedCommandFormatter COMMANDS = new SuggestedCommandFormatter("qonnect", "");

    private static final DiagnosisInput.Kafka NOT_INSPECTED =
            new DiagnosisInput.Kafka("", null, false, 0, List.of(), -1, null, List.of());

    private final boolean startedByUp;
    private List<Finding> previousFindings = List.of();
    private List<Finding> confirmed = List.of();

    public DoctorFindingsCache(boolean startedByUp) {
        this.startedByUp = startedByUp;
    }

    /**
     * Returns the input for those {@code doctor} checks that need only the topics' records, and no inspection of the
     * brokers.
     */
    public DiagnosisInput snapshot(FederationView view, Instant now) {
        return snapshot(view, view.highestReferencedStamp(), NOT_INSPECTED, List.of(), now);
    }

    /**
     * Returns the input for all {@code doctor} checks except the checks of etcd, to which the gateway has no access.
     */
    public DiagnosisInput snapshot(
            FederationView view,
            FederationView.ReferencedStamp cited,
            DiagnosisInput.Kafka kafka,
            List<ReceivedReading> readings,
            Instant now) {
        return new DiagnosisInput(COMMANDS, startedByUp, now, kafka, List.of(), view, cited, readings);
    }

    /**
     * Records a new diagnosis. A finding is confirmed only when it appears in two consecutive diagnoses, because a
     * single diagnosis may catch a change in progress.
     */
    public synchronized void update(List<Finding> diagnosis) {
        List<Finding> newFindings = diagnosis.stream()
                .filter(finding -> finding.level() != Finding.Level.ok)
                .toList();
        confirmed = newFindings.stream()
                .filter(finding -> previousFindings.stream()
                        .anyMatch(
                                earlier -> earlier.area() == finding.area() && earlier.runbook() == finding.runbook()))
                .toList();
        previousFindings = newFindings;
    }

    public synchronized List<Finding> findings() {
        return confirmed;
    }
}
