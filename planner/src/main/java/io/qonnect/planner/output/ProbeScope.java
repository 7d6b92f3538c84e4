package io.qonnect.planner.output;

import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.driver.ClusterNetwork;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Determines which agents probe each other. A cluster that has nothing but copies of {@code All} components probes only the
 * clusters that it may call, and no cluster probes it. All other clusters probe each other.
 */
final class ProbeScope {
    /** The clusters that each site may call. */
    private final Map<String, Set<String>> providersBySite = new HashMap<>();

    private final Map<String, ClusterNetwork> others = new TreeMap<>();

    ProbeScope(
            Map<AppKey, ApplicationRoutingState> applications, CrossAppCallerIndex callers, List<ClusterNetwork> all) {
        applications.forEach((key, application) -> {
            if (!application.sites().isEmpty()) {
                Set<String> providers = new TreeSet<>(application.numberedClusters());
                callers.hostsOf(key).stream()
                        .flatMap(host -> Stream.ofNullable(applications.get(host)))
                        .forEach(host -> providers.addAll(host.numberedClusters()));
                application
                        .sites()
                        .forEach(site -> providersBySite
                                .computeIfAbsent(site, none -> new TreeSet<>())
                                .addAll(providers));
            }
        });
        applications
                .values()
                .forEach(application -> application.numberedClusters().forEach(providersBySite::remove));
        all.stream()
                .filter(network -> !providersBySite.containsKey(network.cluster()))
                .forEach(network -> others.put(network.cluster(), network));
    }

    /** Returns the clusters that a cluster probes, ordered by name. The result may include the cluster itself. */
    Collection<ClusterNetwork> peersOf(String cluster) {
        Set<String> providers = providersBySite.get(cluster);
        return providers == null
                ? others.values()
                : providers.stream()
                        .flatMap(provider -> Stream.ofNullable(others.get(provider)))
                        .toList();
    }
}
