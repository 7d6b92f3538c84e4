package io.qonnect.kb.cluster;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.qonnect.kb.builder.RecordStyle;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * What is known about one cluster for ranking it: its readiness, its capacity, and metrics such as price and power.
 * This is the record type of the topic {@code cluster-profiles}.
 *
 * @param cluster name of the cluster
 * @param registered whether the cluster is in {@code clusters}; false = the cluster was removed, and nothing may be
 *     placed on it
 * @param tier the cluster's tier
 * @param region null = not known
 * @param gatewayAddress null = none
 * @param labels the labels that a cluster affinity matches
 * @param cordoned whether new components must not be placed on the cluster
 * @param ready whether heartbeats are fresh, and at least one node is ready or can be added
 * @param notReadyReason one sentence when not ready, else null
 * @param facts metric values by {@link Metric#id()}; a metric that is absent is unknown
 * @param capacity the capacity as of the report {@link #sequence}
 * @param incarnation id of the agent process whose reports the profile includes; empty = none yet
 * @param sequence the highest sequence number among that agent's reports that the profile includes
 * @param pools the kinds of nodes, tainted ones included; empty = all nodes are alike, and {@link #facts} says all about them
 * @param untrustedLabels the keys of the labels that do not count for a component with Secrets, because only the cluster reports them; empty unless Streams requires declared labels, or {@code onlyNamedSecrets} is set
 * @param onlyNamedSecrets whether the cluster is declared with {@link SecretScope#Named}
 */
@Value.Builder
@RecordStyle
public record ClusterProfile(
        String cluster,
        boolean registered,
        Tier tier,
        @Nullable String region,
        @Nullable String gatewayAddress,
        Map<String, String> labels,
        boolean cordoned,
        boolean ready,
        @Nullable String notReadyReason,
        Map<String, Fact> facts,
        Capacity capacity,
        String incarnation,
        long sequence,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<NodePool> pools,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> untrustedLabels,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean onlyNamedSecrets)
        implements WithClusterProfile {
    /** The reason of a cluster whose heartbeats have ended. It names no duration, because the profile is not written again. */
    public static final String NO_HEARTBEATS = "its agent sends no heartbeats.";

    /** The reason of a revoked cluster. */
    public static final String REVOKED = "it is revoked.";

    public ClusterProfile {
        labels = labels == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(labels));
        facts = facts == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(facts));
        pools = pools == null ? List.of() : List.copyOf(pools);
        untrustedLabels = untrustedLabels == null
                ? List.of()
                : untrustedLabels.stream().sorted().toList();
    }

    /** Returns a builder in which the optional fields are empty or false. */
    public static ClusterProfileBuilder builder(String cluster) {
        return new ClusterProfileBuilder()
                .cluster(cluster)
                .labels(Map.of())
                .cordoned(false)
                .facts(Map.of())
                .pools(List.of())
                .untrustedLabels(List.of())
                .onlyNamedSecrets(false);
    }

    @JsonCreator
    static ClusterProfile decode(
            @JsonProperty("cluster") String cluster,
            @JsonProperty("registered") boolean registered,
            @JsonProperty("tier") Tier tier,
            @JsonProperty("region") @Nullable String region,
            @JsonProperty("gatewayAddress") @Nullable String gatewayAddress,
            @JsonProperty("labels") Map<String, String> labels,
            @JsonProperty("cordoned") boolean cordoned,
            @JsonProperty("ready") boolean ready,
            @JsonProperty("notReadyReason") @Nullable String notReadyReason,
            @JsonProperty("facts") @Nullable Map<String, Fact> facts,
            @JsonProperty(FactCompatibilitySplitter.FIELD) @Nullable Map<String, Fact> moreFacts,
            @JsonProperty("capacity") Capacity capacity,
            @JsonProperty("incarnation") String incarnation,
            @JsonProperty("sequence") long sequence,
            @JsonProperty("pools") @Nullable List<NodePool> pools,
            @JsonProperty("untrustedLabels") @Nullable List<String> untrustedLabels,
            @JsonProperty("onlyNamedSecrets") boolean onlyNamedSecrets) {
        return new ClusterProfile(
                cluster,
                registered,
                tier,
                region,
                gatewayAddress,
                labels,
                cordoned,
                ready,
                notReadyReason,
                FactCompatibilitySplitter.merged(facts, moreFacts),
                capacity,
                incarnation,
                sequence,
                pools == null ? List.of() : pools,
                untrustedLabels == null ? List.of() : untrustedLabels,
                onlyNamedSecrets);
    }

    @JsonProperty("facts")
    Map<String, Fact> factsForAll() {
        return FactCompatibilitySplitter.select(facts, (metric, fact) -> !FactCompatibilitySplitter.has(metric, fact));
    }

    @JsonProperty(FactCompatibilitySplitter.FIELD)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    Map<String, Fact> moreFacts() {
        return FactCompatibilitySplitter.select(facts, FactCompatibilitySplitter::has);
    }

    /** Returns a copy whose metrics have the values scheduled for the given time, such as day-ahead electricity prices. Returns this profile if no scheduled value is due. */
    public ClusterProfile at(Instant time) {
        boolean due = hasStepBy(facts, time) || pools.stream().anyMatch(pool -> hasStepBy(pool.facts(), time));
        return due ? withEachFacts(values -> values.replaceAll((metric, fact) -> fact.at(time))) : this;
    }

    private static boolean hasStepBy(Map<String, Fact> values, Instant time) {
        return values.values().stream()
                .map(Fact::course)
                .anyMatch(trend -> trend != null
                        && !trend.steps().isEmpty()
                        && !trend.steps().get(0).from().isAfter(time));
    }

    /** Returns a copy in which {@code edit} has changed the values of the cluster, and those of each pool. */
    public ClusterProfile withEachFacts(Consumer<Map<String, Fact>> edit) {
        return new ClusterProfileBuilder()
                .from(this)
                .facts(edited(facts, edit))
                .pools(pools.stream()
                        .map(pool -> pool.withFacts(edited(pool.facts(), edit)))
                        .toList())
                .build();
    }

    private static Map<String, Fact> edited(Map<String, Fact> values, Consumer<Map<String, Fact>> edit) {
        Map<String, Fact> copy = new TreeMap<>(values);
        edit.accept(copy);
        return copy;
    }

    /** Whether nodes come and go with the pods, as in a cloud or under a declared node autoscaler. */
    public boolean hasElasticNodes() {
        return capacity.growth() != null
                || labels.containsKey(NodeLabels.PROVIDER)
                || pools.stream().anyMatch(pool -> pool.labels().containsKey(NodeLabels.PROVIDER));
    }

    /**
     * Returns a copy of this profile without the fields that change often: metric values, pools, capacity, and the agent id
     * and sequence number of the last report.
     */
    public ClusterProfile withoutVolatileFields() {
        return new ClusterProfileBuilder()
                .from(this)
                .facts(Map.of())
                .pools(List.of())
                .capacity(Capacity.NONE)
                .incarnation("")
                .sequence(0)
                .build();
    }

    /** Returns the cluster's value of a metric; Unknown if no value was ever reported or declared. */
    public Fact fact(Metric metric) {
        return fact(metric.id());
    }

    /** Returns the cluster's value of the built-in or custom metric with this id. */
    public Fact fact(String metric) {
        Fact fact = facts.get(metric);
        return fact == null
                ? Fact.unknown(Metric.byId(metric).map(Metric::unit).orElse(""), "none", "never reported")
                : fact;
    }
}
