package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.kb.application.Fencing;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.camel.StoppableIntegrationConfigurer;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads {@code spec.failover}: how long to wait for a lost cluster, and whether a component must have stopped there
 * before it starts elsewhere.
 */
final class FailoverSettingsReader {
    private static final int MAX_SECONDS = 10 * 365 * 24 * 3600;
    private static final Map<String, Fencing> FENCING =
            new TreeMap<>(Map.of("None", Fencing.None, "Strict", Fencing.Strict));

    private static final Map<String, String> BOOLEAN_SUGGESTIONS = Map.of("true", "Strict", "false", "None");

    private final ValueChecks checks;
    private final Optional<LocatedValue> failover;

    FailoverSettingsReader(ValueChecks checks, Optional<LocatedValue> failover) {
        this.checks = checks;
        this.failover = failover.filter(checks::isObject);
        this.failover.ifPresent(f -> checks.fields(f, List.of("cluster", "fencing"), UnimplementedFields.FAILOVER));
    }

    int tolerationSeconds() {
        Optional<LocatedValue> cluster =
                failover.flatMap(f -> f.field("cluster")).filter(checks::isObject);
        cluster.ifPresent(c -> checks.fields(c, List.of("tolerationSeconds"), UnimplementedFields.FAILOVER_CLUSTER));
        return cluster.flatMap(c -> c.field("tolerationSeconds"))
                .map(t -> checks.wholeNumber(t, 0, MAX_SECONDS).orElse(0))
                .orElse(0);
    }

    Fencing fencing(List<UnresolvedComponent> components) {
        Fencing fencing = failover.flatMap(f -> f.field("fencing"))
                .flatMap(f -> checks.oneOf(f, FENCING, BOOLEAN_SUGGESTIONS))
                .orElse(Fencing.None);
        if (fencing == Fencing.Strict) {
            components.forEach(c -> c.manifests().forEach(this::checkStoppable));
            components.forEach(c -> EntryReader.followsPolicy(c).ifPresent(this::refuseFollowsPolicy));
        }
        return fencing;
    }

    private void refuseFollowsPolicy(LocatedValue policy) {
        checks.add(policy.wrong(
                ErrorCodes.CANNOT_BE_FENCED,
                "with failover.fencing: Strict, nothing is in two clusters, so no old entry could pass calls on",
                "Write entry: Stays"));
    }

    private void checkStoppable(Manifest object) {
        if (!object.kind().canBeFenced()
                || (object.kind().isIntegration() && !StoppableIntegrationConfigurer.canBeStopped(object.object()))) {
            refuse(object);
        } else if (object.kind() == ManifestKind.StatefulSet && object.replicas() > 1 && !isParallel(object)) {
            checks.add(object.at()
                    .problem(
                            ErrorCodes.CANNOT_BE_FENCED,
                            "is " + object.id() + ", which stops its pods one after the other, or not at all",
                            "with failover.fencing: Strict, all pods of a StatefulSet stop together",
                            "Write podManagementPolicy: Parallel in its spec, or replicas: 1"));
        }
    }

    private static boolean isParallel(Manifest set) {
        return set.object().at("/spec/podManagementPolicy").asText().equals("Parallel");
    }

    private void refuse(Manifest object) {
        checks.add(object.at()
                .problem(
                        ErrorCodes.CANNOT_BE_FENCED,
                        "is " + object.id() + ", whose pods nobody can stop in a cluster that is cut off",
                        "with failover.fencing: Strict, pods are those of a Deployment, StatefulSet, Integration or Pipe without"
                                + " autoscaler",
                        "Put it into another application, or leave fencing out"));
    }
}
