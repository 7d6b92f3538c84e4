package io.qonnect.client.changes.dryrun.simulation;

import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.link.Connectivity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Creates the records of a hypothetical cluster by copying the records of an existing cluster. */
public final class ClusterCloner {
    /**
     * The round-trip time between the new cluster and its template cluster. The two clusters are assumed to be at the
     * same site.
     */
    private static final String TEMPLATE_ROUND_TRIP = "1 ms";

    private ClusterCloner() {}

    /** Returns an input with an additional cluster, which runs no copy, and has the nodes, values and round-trip times of a template. */
    public static DryRunInput addTo(DryRunInput input, String name, ClusterRecords template, Instant now) {
        return input.with(of(name, template, input, now));
    }

    static ClusterRecords of(String name, ClusterRecords template, DryRunInput dryRunInput, Instant now) {
        ClusterRegistration declared = Objects.requireNonNull(template.registration());
        ClusterProfile profile = Objects.requireNonNull(template.profile());
        SimulatedAgent agent = new SimulatedAgent(template, now, new SimulatedPods(dryRunInput.wishes()));
        dryRunInput
                .decisions()
                .forEach((key, decision) -> decision.copies().stream()
                        .filter(copy -> copy.cluster().equals(template.name()))
                        .forEach(copy -> agent.addExisting(key.component(copy.component()), copy)));
        agent.vacate();
        ClusterRegistration registration = ClusterRegistration.builder(name, declared.tier())
                .region(declared.region())
                .gatewayAddress(declared.gatewayAddress())
                .labels(declared.labels())
                .facts(declared.facts())
                .build()
                .with(declared.elastic())
                .withPools(declared.pools())
                .withPrices(declared.prices())
                .withSecrets(declared.secrets())
                .withConnectivity(connectivity(name, declared, dryRunInput));
        List<ClusterRecords.TimestampedReport> reports = agent.all().stream()
                .map(report -> new ClusterRecords.TimestampedReport(report, now))
                .toList();
        return new ClusterRecords(
                name,
                registration,
                SimulatedProfileFactory.cloneProfile(profile, name, agent.capacity()),
                reports,
                profile.facts().keySet());
    }

    private static Connectivity connectivity(String name, ClusterRegistration template, DryRunInput dryRunInput) {
        Connectivity declared = template.connectivityOrNone();
        Map<String, String> distances = new TreeMap<>();
        for (ClusterRecords other : dryRunInput.clusters().values()) {
            Optional.ofNullable(other.registration())
                    .map(registration ->
                            registration.connectivityOrNone().distances().get(template.name()))
                    .ifPresent(distance -> distances.put(other.name(), distance));
        }
        distances.putAll(declared.distances());
        distances.remove(name);
        if (!distances.isEmpty() || dryRunInput.clusters().values().stream().anyMatch(ClusterCloner::measures)) {
            distances.put(template.name(), TEMPLATE_ROUND_TRIP);
        }
        return new Connectivity(
                declared.driver(), declared.network(), declared.expose(), distances, declared.loadBalancer());
    }

    private static boolean measures(ClusterRecords cluster) {
        return cluster.reports().stream()
                .flatMap(written -> Stream.ofNullable(written.report().network()))
                .anyMatch(network -> !network.connections().isEmpty());
    }
}
