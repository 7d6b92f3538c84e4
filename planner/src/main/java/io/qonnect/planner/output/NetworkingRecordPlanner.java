package io.qonnect.planner.output;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.planner.connectivity.CrossAppCaller;
import io.qonnect.planner.connectivity.ProbePeerPlanner;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plans the {@link Links} and {@link ProbePeers} of all clusters, and returns those that differ from the command topics. */
final class NetworkingRecordPlanner {
    private final ClusterNetworkStore networks;
    private final NetworkingRecordTracker records;

    NetworkingRecordPlanner(ClusterNetworkStore networks, NetworkingRecordTracker records) {
        this.networks = networks;
        this.records = records;
    }

    /**
     * Returns the changed lists of peers.
     *
     * @param addresses the addresses to which applications need round-trip times
     */
    List<NetworkingOutputRecord> changedPeers(ProbeScope scope, List<String> addresses) {
        List<NetworkingOutputRecord> out = new ArrayList<>();
        for (String cluster : clusters(ProbePeers.KEY, networks.registered())) {
            if (networks.isCaughtUp(cluster)) {
                Optional<ProbePeers> peers = ProbePeerPlanner.plan(
                        networks.network(cluster),
                        scope.peersOf(cluster),
                        networks::probe,
                        networks.registered().contains(cluster) ? addresses : List.of());
                records.change(cluster, ProbePeers.KEY, peers).ifPresent(out::add);
            }
        }
        return out;
    }

    /**
     * Returns the changed links of an application; none while its wish or its providers' reports are unread.
     *
     * @param spread whether the application or one of its callers has spread components
     * @param callers the only callers' clusters whose links may have changed; null = any cluster's may
     */
    List<NetworkingOutputRecord> changedLinks(
            AppKey key,
            ApplicationRoutingState application,
            List<CrossAppCaller> externalCallers,
            boolean spread,
            @Nullable Set<String> callers) {
        List<Copy> copies = application.copies();
        if (!application.knowsDecidedWish() || !copies.stream().allMatch(copy -> isKnown(application, copy))) {
            return List.of();
        }
        List<NetworkingOutputRecord> out = new ArrayList<>();
        Set<String> needing = Stream.concat(
                        copies.stream().map(Copy::cluster),
                        externalCallers.stream().map(CrossAppCaller::cluster))
                .collect(Collectors.toSet());
        String recordKey = Links.KEY + key;
        Set<String> clusters = clusters(recordKey, needing);
        clusters.removeAll(application.orphanedClusters());
        if (callers != null) {
            clusters.removeIf(cluster -> !callers.contains(cluster)
                    && !application.numberedClusters().contains(cluster));
        }

        // A site whose reports are unread holds up no other cluster. It keeps its record, and providers keep its way
        // open.
        Predicate<String> unread = cluster -> spread
                && !networks.isCaughtUp(cluster)
                && needing.contains(cluster)
                && !application.numberedClusters().contains(cluster);
        clusters.removeIf(unread);
        Function<String, Optional<Links>> planner = application.linkPlanner(
                cluster -> unread.test(cluster) ? networks.declared(cluster) : networks.network(cluster),
                externalCallers,
                networks.distances(),
                cluster -> records.summary(cluster, recordKey));
        long fence = application.lastCommandEpoch();
        for (String cluster : clusters) {
            Optional<Links> links = planner.apply(cluster);
            if (!spread
                    || links.filter(wanted -> hasSameContent(cluster, recordKey, wanted, fence))
                            .isEmpty()) {
                records.change(cluster, recordKey, links).ifPresent(out::add);
            }
        }
        return out;
    }

    /**
     * Whether the routing of calls can be planned without waiting for more reports from a copy's cluster. Normally
     * those reports must be read to the end, because they contain the copy's endpoints. There is no need to wait if the
     * copy is being removed (Retired), or is that of a site, which exports nothing. If its cluster is lost (Stranded), the wait ends when a replacement serves or
     * the cluster is unregistered.
     */
    private boolean isKnown(ApplicationRoutingState application, Copy copy) {
        if (networks.isCaughtUp(copy.cluster())
                || copy.state() == CopyState.Retired
                || copy.slot().isSite()) {
            return true;
        }
        return copy.state() == CopyState.Stranded
                && (!networks.registered().contains(copy.cluster())
                        || application.copies().stream()
                                .anyMatch(other -> other.component().equals(copy.component())
                                        && other.state() == CopyState.Serving));
    }

    /**
     * Returns the clusters to check for a key: the given clusters, which may need a record, plus the clusters that
     * already have a record.
     */
    private Set<String> clusters(String key, Collection<String> needing) {
        Set<String> clusters = new TreeSet<>(needing);
        clusters.addAll(records.clustersWith(key));
        return clusters;
    }

    /**
     * Whether a cluster's record differs from the wanted one only in its stamp, so that it can stay. A former lead could
     * still send routes to a copy that a later lead has stopped. So a record from before the epoch {@code fence} is sent
     * once more, and its new stamp makes the agent drop such routes.
     */
    private boolean hasSameContent(String cluster, String recordKey, Links wanted, long fence) {
        return records.summary(cluster, recordKey)
                .map(LinksSummary::stamp)
                .filter(stamp -> stamp.epoch() >= fence
                        && records.holds(cluster, recordKey, Json.bytes(wanted.withStamp(stamp))))
                .isPresent();
    }
}
