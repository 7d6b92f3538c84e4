package io.qonnect.kb.cluster;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.name.DnsLabel;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Record of the topic {@code clusters}: a member cluster with the values that operators declare. A declared value wins
 * over a measured one.
 *
 * @param name the member's name; a DNS label; equals the record's key
 * @param tier its tier
 * @param region free text such as a region code; null = not declared
 * @param gatewayAddress host or IP by which other clusters reach its services; null = none
 * @param labels for {@code placement.clusterAffinity}
 * @param facts declared values by {@link Metric#id()}, each with its unit, such as {@code "16.3884 EUR/h"}
 * @param cordoned whether nothing new may be placed on it
 * @param draining whether running components must move to other clusters; nothing new may be placed on it either
 * @param forgotten whether the cluster is gone for good: the components in it count as stopped
 * @param forced whether the drain ends running Jobs instead of waiting for them
 * @param elastic limits up to which its autoscaler adds nodes for pending pods; null = the cluster does not scale
 * @param pools the pools to which its autoscaler adds nodes, by name
 * @param prices the price of a node by its {@link NodePriceKey}, such as {@code "0.2 USD/h"}
 * @param connectivity how it is connected with other clusters; null = nothing is declared
 * @param revoked whether the cluster is no longer trusted: it gets no records, and its reports are ignored. A revoked
 *     cluster is also in a forced drain, which is what processes of earlier releases follow
 * @param secrets which Secrets the cluster may get; null = {@link SecretScope#All}
 * @param extra fields that this version does not know; kept when the record is written again
 */
@Value.Builder
@RecordStyle
public record ClusterRegistration(
        String name,
        Tier tier,
        @Nullable String region,
        @Nullable String gatewayAddress,
        Map<String, String> labels,
        Map<String, String> facts,
        boolean cordoned,
        boolean draining,
        boolean forgotten,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean forced,
        @Nullable NodeAutoscalingLimits elastic,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, DeclaredPool> pools,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> prices,
        @Nullable Connectivity connectivity,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean revoked,
        @Nullable SecretScope secrets,

        @JsonProperty(access = JsonProperty.Access.READ_WRITE) @JsonAnySetter
        Map<String, JsonNode> extra)
        implements WithClusterRegistration {
    public ClusterRegistration {
        DnsLabel.require("cluster", name);
        // an uncordon of an earlier release clears these three fields, and keeps "revoked" as a field that it does not
        // know
        cordoned |= revoked;
        draining |= revoked;
        forced |= revoked;
        secrets = secrets == SecretScope.All ? null : secrets;
        connectivity = Connectivity.NONE.equals(connectivity) ? null : connectivity;
        labels = labels == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(labels));
        pools = pools == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(pools));
        prices = prices == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(prices));
        extra = extra == null ? new LinkedHashMap<>() : new LinkedHashMap<>(extra);
        Map<String, String> more = new TreeMap<>();
        Optional.ofNullable(extra.remove(FactCompatibilitySplitter.FIELD))
                .ifPresent(field -> field.forEachEntry((metric, text) -> more.put(metric, text.asText())));
        facts = Collections.unmodifiableMap(FactCompatibilitySplitter.merged(facts, more));
    }

    @JsonProperty("facts")
    Map<String, String> factsForAll() {
        return FactCompatibilitySplitter.select(
                facts, (metric, text) -> !FactCompatibilitySplitter.hasDeclared(metric, text));
    }

    @JsonAnyGetter
    Map<String, Object> otherFields() {
        Map<String, Object> fields = new LinkedHashMap<>(extra);
        Map<String, String> more = FactCompatibilitySplitter.select(facts, FactCompatibilitySplitter::hasDeclared);
        if (!more.isEmpty()) {
            fields.put(FactCompatibilitySplitter.FIELD, more);
        }
        return fields;
    }

    /** Returns a builder in which all other fields are empty, 0 or false. */
    public static ClusterRegistrationBuilder builder(String name, Tier tier) {
        return new ClusterRegistrationBuilder()
                .name(name)
                .tier(tier)
                .labels(Map.of())
                .facts(Map.of())
                .pools(Map.of())
                .prices(Map.of())
                .cordoned(false)
                .draining(false)
                .forgotten(false)
                .forced(false)
                .revoked(false)
                .extra(Map.of());
    }

    /** Creates a registration without cordon or drain. */
    public static ClusterRegistration open(
            String name,
            Tier tier,
            @Nullable String region,
            @Nullable String gatewayAddress,
            Map<String, String> labels,
            Map<String, String> facts) {
        return ClusterRegistration.builder(name, tier)
                .region(region)
                .gatewayAddress(gatewayAddress)
                .labels(labels)
                .facts(facts)
                .build();
    }

    /** Whether the cluster is declared to add nodes for pending pods. */
    public boolean addsNodes() {
        return elastic != null || !pools.isEmpty();
    }

    /** Whether the cluster takes no new components, for any reason. */
    @JsonIgnore
    public boolean closed() {
        return cordoned || draining || forgotten;
    }

    /** Returns this registration as cordoned: existing components stay, and no new components are placed. */
    public ClusterRegistration asCordoned() {
        return withCordoned(true);
    }

    /**
     * Returns this registration without cordon or drain, unless it is revoked. This change alone does not bring back components that have
     * moved away.
     */
    public ClusterRegistration asOpen() {
        return new ClusterRegistrationBuilder()
                .from(this)
                .cordoned(false)
                .draining(false)
                .forgotten(isRemoved())
                .forced(false)
                .build();
    }

    /** Returns this registration as draining: all components must move away. */
    public ClusterRegistration asDraining() {
        return new ClusterRegistrationBuilder()
                .from(this)
                .cordoned(true)
                .draining(true)
                .build();
    }

    /** Returns this registration with a forced drain, which ends running Jobs instead of waiting for them. */
    public ClusterRegistration asForced() {
        return new ClusterRegistrationBuilder()
                .from(this)
                .cordoned(true)
                .draining(true)
                .forced(true)
                .build();
    }

    /**
     * Returns this registration with the cluster marked as permanently gone, so that its components count as stopped.
     */
    public ClusterRegistration asForgotten() {
        return new ClusterRegistrationBuilder()
                .from(this)
                .cordoned(true)
                .draining(true)
                .forgotten(true)
                .build();
    }

    /** Returns this registration with the cluster revoked. */
    public ClusterRegistration asRevoked() {
        return withRevoked(true);
    }

    /** Returns this registration without its revocation. The cluster stays cordoned. */
    public ClusterRegistration asReinstated() {
        return withRevoked(false).asOpen().asCordoned();
    }

    /** Whether a revoked cluster was removed. Its registration then remains only to keep the name revoked. */
    @JsonIgnore
    public boolean isRemoved() {
        return revoked && forgotten;
    }

    /** Whether the cluster gets only the Secrets of components that name it. */
    @JsonIgnore
    public boolean hasOnlyNamedSecrets() {
        return secrets == SecretScope.Named;
    }

    /** Returns a copy with other node limits; null = the cluster does not scale. */
    public ClusterRegistration with(@Nullable NodeAutoscalingLimits limits) {
        return withElastic(limits);
    }

    /** Returns the declared connectivity, or {@link Connectivity#NONE}. */
    public Connectivity connectivityOrNone() {
        return connectivity == null ? Connectivity.NONE : connectivity;
    }

    @JsonIgnore
    @Override
    public Map<String, JsonNode> extra() {
        return extra;
    }
}
