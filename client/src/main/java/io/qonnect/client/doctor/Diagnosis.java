package io.qonnect.client.doctor;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.client.doctor.Finding.Level;
import io.qonnect.client.view.AppStatus;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The result of {@code doctor}.
 *
 * @param findings findings by area, in the order of the checks
 */
public record Diagnosis(List<Finding> findings) {
    /** Number of findings of one cause that are listed one by one; the others are only counted. */
    private static final int MAX_LISTED = 5;

    public Diagnosis {
        findings = List.copyOf(findings);
    }

    /** Runs all checks but those of tenants. The checks that need Kafka are left out when Kafka does not answer. */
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
            findings.addAll(firstOfEachCause(ApplicationStatusChecks.of(snapshot)));
            findings.addAll(firstOfEachCause(ofHubs(snapshot).values()));
            findings.addAll(firstOfEachCause(QuotaEnforcementChecks.of(snapshot.view())));
            findings.addAll(VersionChecks.of(snapshot));
        }
        return new Diagnosis(findings);
    }

    /** Runs all checks, and those of tenants, which read every manifest of their applications. */
    public static Diagnosis of(DiagnosisInput snapshot, KeptVersions kept) {
        List<Finding> findings = new ArrayList<>(of(snapshot).findings());
        int afterApplications = (int) findings.stream()
                .takeWhile(finding -> finding.area() != Finding.Area.versions)
                .count();
        if (snapshot.kafka().fault() == null) {
            findings.addAll(afterApplications, TenantChecks.of(snapshot, kept));
            int afterConnections = (int) findings.stream()
                    .takeWhile(finding -> finding.area().compareTo(Finding.Area.connections) <= 0)
                    .count();
            findings.addAll(afterConnections, KeptLinkChecks.ofKeptVersions(snapshot.view(), kept));
        }
        return new Diagnosis(findings);
    }

    private static List<Finding> firstOfEachCause(Collection<Finding> all) {
        Map<Optional<RunbookEntry>, List<Finding>> byCause = all.stream()
                .collect(Collectors.groupingBy(
                        finding -> Optional.ofNullable(finding.runbook()), LinkedHashMap::new, Collectors.toList()));
        List<Finding> listed = new ArrayList<>();
        byCause.values().forEach(same -> {
            listed.addAll(same.subList(0, Math.min(MAX_LISTED, same.size())));
            if (same.size() > MAX_LISTED) {
                Finding first = same.get(0);
                listed.add(new Finding(
                        first.area(),
                        first.level(),
                        (same.size() - MAX_LISTED) + " more of this kind.",
                        null,
                        first.runbook()));
            }
        });
        return listed;
    }

    /** Returns the finding of each application whose resource in a hub is gone, or waits to be deleted. */
    public static Map<AppKey, Finding> ofHubs(DiagnosisInput snapshot) {
        return HubChecks.of(snapshot);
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
