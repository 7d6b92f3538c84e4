package io.qonnect.admission.application;

import java.util.List;

/**
 * Fields that are planned but not implemented in this version. They are rejected with a specific message instead of
 * being reported as unknown fields.
 */
final class UnimplementedFields {
    static final List<String> DOCUMENT = List.of("status");
    static final List<String> SPEC =
            List.of("disconnection", "syncStrategy", "schedulePriority", "suspension", "preserveResourcesOnDeletion");

    static final List<String> COMPONENT =
            List.of("propagateDeps", "dependsOn", "resourceSelectors", "helm", "integrationRef");
    static final List<String> EDGE = List.of("minBandwidth");
    static final List<String> QOS = List.of("objectives", "slos", "budget", "deferral");
    static final List<String> CONSTRAINT = List.of("duringExecution", "weight");
    static final List<String> PLACEMENT = List.of(
            "overflowAffinities",
            "clusterTolerations",
            "spreadConstraints",
            "workloadAffinity",
            "residency",
            "dataSources",
            "replicaScheduling");
    static final List<String> FAILOVER = List.of("application", "failback", "statePreservation");
    static final List<String> FAILOVER_CLUSTER = List.of("purgeMode", "gracePeriodSeconds");
    static final List<String> RESCHEDULING =
            List.of("rescheduleWhen", "stabilizationWindow", "disruptionBudget", "avoidDisruption");

    private UnimplementedFields() {}
}
