package io.qonnect.client.analysis.doctor;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.client.analysis.doctor.Finding.Level;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of {@code doctor}.
 *
 * @param findings the findings, worst first; those that are ok come last */
public record Diagnosis(List<Finding> findings) {

    public Diagnosis {
        findings = rank(findings).stream().flatMap(List::stream).toList();
    }

    /** Runs all checks, but those of the earlier versions that applications keep. */
    public static Diagnosis of(DiagnosisInput snapshot) {
        return of(snapshot, AppStatus.all(snapshot.view()), KeptVersions.NONE);
    }

    /** Runs all checks. The checks that need Kafka are left out when Kafka does not answer. */
    public static Diagnosis of(DiagnosisInput snapshot, List<AppStatus> applications, KeptVersions kept) {
        List<Finding> findings = new ArrayList<>(ofPlatform(snapshot, kept));
        if (snapshot.kafka().fault() == null) {

            List<Finding> workloads = ofWorkloads(snapshot, applications, application -> true, true);
            findings.addAll(workloads);
            allServe(applications, workloads).ifPresent(findings::add);
            ApplicationStatusChecks.expiringClaims(snapshot).ifPresent(findings::add);
        }
        return new Diagnosis(findings);
    }

    /**
     * Runs the checks for the reader of a view that hides namespaces.
     *
     * @param allClusters whether to report also the clusters whose faults have hit none of the reader's applications
     */
    public static Diagnosis ofVisible(DiagnosisInput snapshot, List<AppStatus> applications, boolean allClusters) {
        FederationView view = snapshot.view();

        DiagnosisInput whole = new DiagnosisInput(
                snapshot.commands(),
                snapshot.started(),
                snapshot.at(),
                snapshot.kafka(),
                snapshot.etcd(),
                view.withHiddenNamespaces(),
                snapshot.cited(),
                snapshot.readings());
        List<Finding> workloads = ofWorkloads(whole, applications, view.visibility()::shows, allClusters);
        return new Diagnosis(Stream.concat(workloads.stream(), allServe(applications, workloads).stream())
                .toList());
    }

    private static Optional<Finding> allServe(List<AppStatus> applications, List<Finding> workloads) {
        return workloads.stream()
                        .anyMatch(finding -> finding.area() == Finding.Area.applications || finding.impact() != null)
                ? Optional.empty()
                : Optional.of(Finding.ok(
                        Finding.Area.applications,
                        "Components that serve: "
                                + applications.stream()
                                        .mapToInt(AppStatus::serving)
                                        .sum() + "; nothing is down or stuck."));
    }

    /** Runs the checks that inspect Kafka and etcd, or read all applications. Their findings may name any application. */
    public static List<Finding> ofPlatform(DiagnosisInput snapshot, KeptVersions kept) {
        List<Finding> findings = new ArrayList<>(KafkaChecks.of(snapshot.kafka(), snapshot.started()));
        findings.addAll(EtcdChecks.of(snapshot));
        if (snapshot.kafka().fault() == null) {
            findings.addAll(DecisionLogChecks.of(snapshot));
            findings.addAll(LeadChecks.of(snapshot));
            findings.addAll(ScoringChecks.of(snapshot));
            RefusalChecks.withoutName(snapshot).ifPresent(findings::add);
            findings.addAll(MetricReadingChecks.of(snapshot));
            findings.addAll(ConnectionChecks.of(snapshot));
            findings.addAll(KeptLinkChecks.ofKeptVersions(snapshot.view(), kept));
            findings.addAll(QuotaEnforcementChecks.of(snapshot.view()));
            findings.addAll(TenantChecks.of(snapshot, kept));
            findings.addAll(SealingChecks.of(snapshot));
            findings.addAll(VersionChecks.of(snapshot));
        }
        return findings;
    }

    /**
     * Runs the checks of applications and clusters, which need only the records already read.
     *
     * @param applications the status of each application that the reader may see
     * @param shown whether the reader may see an application of this name, whether or not it exists
     * @param allClusters whether to report also the clusters whose faults have hit none of these applications
     */
    public static List<Finding> ofWorkloads(
            DiagnosisInput snapshot, List<AppStatus> applications, Predicate<AppKey> shown, boolean allClusters) {
        List<Finding> incidents = IncidentChecks.of(snapshot, shown);
        Set<ComponentKey> named = incidents.stream()
                .flatMap(incident -> Stream.ofNullable(incident.impact()))
                .flatMap(impact -> impact.victims().stream())
                .map(victim -> victim.application().component(victim.component()))
                .collect(Collectors.toSet());
        List<Finding> findings = new ArrayList<>(incidents);
        if (allClusters) {
            findings.addAll(ClusterChecks.of(snapshot, incidents));
        }
        for (AppStatus status : applications) {
            findings.addAll(HealthChecks.of(snapshot, status, named));
            findings.addAll(ApplicationStatusChecks.of(status, snapshot));
        }
        findings.addAll(RefusalChecks.of(snapshot, shown));
        HubChecks.of(snapshot).forEach((application, finding) -> {
            if (shown.test(application)) {
                findings.add(finding);
            }
        });
        return findings;
    }

    /** Returns the finding of a reader that follows Kafka, and has not heard it since the given time. */
    public static Finding ofUnheardKafka(Instant since) {
        return KafkaChecks.unheard(since);
    }

    /** Returns the findings in groups of one cause and harm, worst first. A finding with an impact is a group of its own. */
    public List<List<Finding>> groups() {
        return rank(findings);
    }

    private static List<List<Finding>> rank(List<Finding> findings) {
        return List.copyOf(findings.stream()
                .sorted(Finding.WORST_FIRST)
                .collect(Collectors.groupingBy(
                        finding -> finding.impact() != null
                                ? finding
                                : Arrays.asList(finding.harm(), finding.level(), finding.area(), finding.runbook()),
                        LinkedHashMap::new,
                        Collectors.toUnmodifiableList()))
                .values());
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
