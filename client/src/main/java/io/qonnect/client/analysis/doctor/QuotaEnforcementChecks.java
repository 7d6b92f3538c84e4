package io.qonnect.client.analysis.doctor;

import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.QuotaEnforcement;
import io.qonnect.kb.tenant.TenantResolver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks that agents enforce the quota of a tenant wherever its applications run, and nowhere else. */
final class QuotaEnforcementChecks {
    private QuotaEnforcementChecks() {}

    /** Returns at most one finding for each namespace and cluster. */
    static List<Finding> of(FederationView view) {
        Map<String, Finding> findings = new TreeMap<>();
        for (AppKey application : view.wishes().keySet()) {
            String namespace = application.namespace();
            boolean wanted = TenantResolver.of(view.tenants(), namespace)
                    .filter(tenant -> tenant.quota().enforced())
                    .isPresent();
            for (Copy copy : view.decisionState()
                    .decision(application)
                    .map(Decision::copies)
                    .orElse(List.of())) {
                String place = "the namespace " + namespace + " in " + copy.cluster();
                view.report(copy.cluster(), application.component(copy.component()))
                        .filter(report -> copy.state() == CopyState.Serving)
                        .flatMap(report -> check(place, wanted, report))
                        .map(finding ->
                                finding.withSubjects(Subject.tenant(namespace), Subject.cluster(copy.cluster())))
                        .ifPresent(finding -> findings.putIfAbsent(place, finding));
            }
        }
        return List.copyOf(findings.values());
    }

    static Optional<Finding> check(String place, boolean wanted, ComponentReport report) {
        QuotaEnforcement enforcement = report.quota();
        if (enforcement == null) {
            // an agent reports on the quota before it starts the first pod
            return wanted && report.readyReplicas() > 0
                    ? warning(
                            "The quota of " + place
                                    + " is not enforced: the agent has not been told to, or cannot do that.",
                            "Upgrade the leads and that cluster's agent.")
                    : Optional.empty();
        }
        if (!wanted) {
            return warning(
                    "The agent has not ended the enforcement of a quota for " + place + ".",
                    "Upgrade the leads, or delete the ClusterRole " + QuotaPolicy.ROLE + " in that cluster.");
        }
        String problem = enforcement.problem();
        if (problem != null) {
            return warning(
                    "The quota of " + place + " is not enforced: " + SafeText.plain(problem, 400) + ".",
                    "Correct that in the cluster; the agent tries again by itself.");
        }
        String uncounted = enforcement.uncounted();
        if (uncounted != null) {
            return Optional.of(Finding.warning(
                    Finding.Area.applications,
                    "The quota of " + place
                            + " enforces only the tenant's totals, on top of what is placed, because the pods of "
                            + SafeText.plain(uncounted, 400) + " cannot be counted.",
                    "Check that the tenant has totals for CPU, memory and storage, since a resource without one is not bounded there.",
                    RunbookEntry.TENANT_QUOTA));
        }
        return enforcement.keptPods() == 0
                ? Optional.empty()
                : Optional.of(Finding.warning(
                        Finding.Area.applications,
                        "The quota of " + place
                                + " keeps room for pods that were not placed, since they ran before it was enforced: "
                                + enforcement.keptPods() + ".",
                        "Declare their replicas in an application, since no other cluster has that room.",
                        RunbookEntry.TENANT_QUOTA));
    }

    private static Optional<Finding> warning(String found, String action) {
        return Optional.of(Finding.warning(Finding.Area.applications, found, action, RunbookEntry.QUOTA_NOT_ENFORCED));
    }
}
