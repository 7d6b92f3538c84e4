package io.qonnect.qos.profile;

import io.qonnect.kb.cluster.Billing;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.quantity.ElasticCapacityParser;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.kb.report.ClusterCapacityCalculator;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.qos.cloud.CloudEstimator;
import io.qonnect.qos.reading.ReadingSeries;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link ClusterProfile}, the summary of a cluster's readiness, capacity, labels and metric values. Values
 * that the operator set in the cluster's registration override those that its nodes report.
 */
public final class ClusterProfileAssembler {

    private static final String NO_NODE =
            "it has no node. Where an autoscaler adds some, declare how far: set cluster NAME max-cpu=... max-memory=...";

    private static final List<String> REGION_LABELS =
            List.of("topology.kubernetes.io/region", "swarmchestrate.tu-berlin.de/location");

    private ClusterProfileAssembler() {}

    /**
     * The published values that may hold for a cluster.
     *
     * @param meters adds what follows from the history of power meters
     */
    public record Readings(
            Collection<ReadingSeries> ofClusters,
            Collection<ReadingSeries> ofNodes,
            UnaryOperator<ClusterProfile> meters,
            Instant at) {}

    /** Returns the profile. {@code now} is a value of {@link System#nanoTime}. */
    public static ClusterProfile of(ClusterState state, AssessSettings settings, Readings readings, long now) {
        ClusterProfile whole = readings.meters()
                .apply(ReadingMerger.of(reported(state, settings, now), readings.ofClusters(), readings.at()));
        ClusterProfile pooled = NodePoolAssembler.of(whole, state, readings.ofNodes(), readings.at());
        ClusterProfile estimated = settings.cloudEstimates() ? CloudEstimator.addTo(pooled) : pooled;
        return settings.requireDeclaredLabels() || estimated.onlyNamedSecrets()
                ? markUntrustedLabels(estimated, state.registration())
                : estimated;
    }

    private static ClusterProfile reported(ClusterState state, AssessSettings settings, long now) {
        ClusterRegistration registration = state.registration();
        List<NodeReport> counted = ClusterCapacityCalculator.usableNodes(state.nodes());
        Capacity capacity = ClusterCapacityCalculator.of(
                counted, ElasticCapacityParser.declaredBy(registration).orElse(null));
        ClusterMetricAggregator fold =
                new ClusterMetricAggregator(registration, counted, capacity, state.measuredAreStale());
        ClusterProfile sent = state.lastPublished();
        // if no node is usable, keep the last known values. The cluster accepts no new components anyway, and missing
        // values would make its running components move away
        ClusterProfile last = counted.isEmpty() ? sent : null;
        Map<String, Fact> facts = fold.facts();
        if (last != null) {
            retainedNodeFacts(last, state.measuredAreStale()).forEach(facts::putIfAbsent);
        }
        String notReady = notReady(state);
        Map<String, String> common = last != null ? state.publishedNodeLabels() : labels(counted);
        Map<String, String> labels =
                state.lastLabels().fill(common, lastLabels(state.publishedNodeLabels(), counted, common), now);
        String region = REGION_LABELS.stream()
                .map(labels::get)
                .filter(r -> r != null)
                .findFirst()
                .orElse(null);
        if (registration != null) {
            labels.putAll(registration.labels());
            region = registration.region() == null ? region : registration.region();
        }
        ClusterProfile profile = ClusterProfile.builder(state.name())
                .registered(registration != null && !registration.isRemoved())
                .tier(registration == null ? Tier.UNKNOWN : registration.tier())
                .region(region)
                .gatewayAddress(registration == null ? null : registration.gatewayAddress())
                .labels(labels)
                .cordoned(registration != null && registration.closed())
                .ready(notReady == null)
                .notReadyReason(notReady)
                .facts(state.lastFacts().fill(facts, lastFacts(sent, fold.unreportedMetrics()), now))
                .capacity(capacity)
                .incarnation(state.incarnation())
                .sequence(state.sequence())
                .onlyNamedSecrets(registration != null && registration.hasOnlyNamedSecrets())
                .build();
        // the label is set before readings are merged, so that their selectors can match it
        return settings.cloudEstimates()
                ? CloudEstimator.markRented(
                        profile,
                        state.nodes().stream()
                                .filter(NodeReport::takesSomePods)
                                .map(NodeReport::labels)
                                .toList())
                : profile;
    }

    /** Marks the labels that the registration does not declare, whether nodes report them or Assess derived them. */
    private static ClusterProfile markUntrustedLabels(
            ClusterProfile profile, @Nullable ClusterRegistration registration) {
        return profile.withUntrustedLabels(profile.labels().keySet().stream()
                .filter(key -> registration == null || !registration.labels().containsKey(key))
                .toList());
    }

    private static @Nullable String notReady(ClusterState state) {
        if (state.isRevoked()) {
            return ClusterProfile.REVOKED;
        }
        Heartbeat heartbeat = state.heartbeat();
        if (heartbeat == null) {
            return "no heartbeat was ever received.";
        }
        if (state.isSilent()) {
            return Objects.requireNonNullElse(state.restoredReason(), ClusterProfile.NO_HEARTBEATS);
        }
        if (!heartbeat.apiServerReachable()) {
            return "its API server does not answer its agent.";
        }
        ClusterRegistration registration = state.registration();
        // an autoscaled cluster is ready without nodes: its autoscaler adds one only when a pod is pending
        if (state.nodes().stream().anyMatch(NodeReport::takesSomePods)
                || (registration != null && registration.addsNodes())) {
            return null;
        }
        return state.nodeCount() == 0 ? NO_NODE : "no node is ready and schedulable.";
    }

    /**
     * Returns the metric values to keep while a cluster has no usable node: those in its last published profile that
     * came from nodes.
     *
     * @param sent the last published profile
     * @param measuredAreStale whether to drop measurements because they are too old. Values without a timestamp, such
     *     as node sizes, are kept regardless
     */
    private static Map<String, Fact> retainedNodeFacts(ClusterProfile sent, boolean measuredAreStale) {
        Map<String, Fact> known = new TreeMap<>(sent.facts());
        known.values()
                .removeIf(fact -> fact.isReading()
                        || fact.isEstimate()
                        || fact.source().equals(FactConverter.DECLARED)
                        || (measuredAreStale
                                && fact.observedAt() != null
                                && fact.source().equals(ClusterMetricAggregator.MEASURED)));
        return known;
    }

    /**
     * Returns the last published values of the metrics that some node does not report now, so that
     * {@link RetainedNodeValues} can bridge the gap. Only fresh values that came from nodes are returned.
     */
    private static Map<String, Fact> lastFacts(@Nullable ClusterProfile sent, Set<String> unreportedMetrics) {
        Map<String, Fact> last = new TreeMap<>();
        if (sent != null) {
            last.putAll(sent.facts());
        }
        last.keySet().retainAll(unreportedMetrics);
        last.values()
                .removeIf(fact -> fact.state() != FactState.Fresh
                        || fact.isReading()
                        || fact.isEstimate()
                        || fact.source().equals(FactConverter.DECLARED));
        return last;
    }

    /**
     * Returns the previously published labels that some nodes lack now, so that {@link RetainedNodeValues} can keep
     * them while a new node is being labelled. A label for which any node has a different value is left out.
     */
    private static Map<String, String> lastLabels(
            Map<String, String> before, List<NodeReport> counted, Map<String, String> common) {
        Map<String, String> last = new TreeMap<>(before);
        last.keySet().removeAll(common.keySet());
        // a billing label that no node has was derived from the nodes' cloud, and is derived anew
        if (counted.stream().noneMatch(node -> node.labels().containsKey(Billing.LABEL))) {
            last.remove(Billing.LABEL);
        }
        last.entrySet()
                .removeIf(e -> counted.stream()
                        .map(node -> node.labels().get(e.getKey()))
                        .filter(Objects::nonNull)
                        .anyMatch(value -> !value.equals(e.getValue())));
        return last;
    }

    /** Returns the labels that have the same value on all usable nodes. */
    private static Map<String, String> labels(List<NodeReport> counted) {
        Map<String, String> common = new TreeMap<>();
        boolean first = true;
        for (NodeReport node : counted) {
            if (first) {
                common.putAll(node.labels());
                first = false;
            } else {
                common.entrySet()
                        .removeIf(e -> !e.getValue().equals(node.labels().get(e.getKey())));
            }
        }
        return common;
    }
}
