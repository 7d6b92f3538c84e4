package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.builder.RecordStyle;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The normalised specification of an accepted application: defaults filled in, units converted, manifests checked.
 *
 * @param components at least one, with unique names, in the order in which the user wrote them
 * @param qos the quality of service requested for every component
 * @param tolerationSeconds how long failover is delayed after a cluster has become Lost
 *     ({@code failover.cluster.tolerationSeconds}); at least 0
 * @param fencing whether a component may run twice while it moves ({@code failover.fencing})
 * @param minImprovementPercent the minimum improvement for which a running component moves to a better cluster
 *     ({@code rescheduling.minImprovementPercent}); 0 to 100
 * @param cooldownSeconds the minimum time between a component's last move and a move to a better cluster
 *     ({@code rescheduling.cooldown}); at least 0
 * @param converted how the application was converted from another document format; null = it was not converted
 * @param claims what the user says of the data in claims, by name; a name that ends in {@code *} stands for all names
 *     that begin like it
 * @param followsUse whether placement follows what pods use: the claims that they mount and the policies that select
 *     them. False for a version that an earlier release accepted, where only what a component lists counted
 * @param callsNeedingConsent the {@link CrossAppServiceRef#host hosts} in other namespaces that are linked only if the
 *     Service's owner allows this application. Intake sets them for calls between tenants. A call that is not listed is
 *     linked unless the owner forbids it
 * @param labels the application's {@code metadata.labels}. They only serve to select applications, and are no part of the
 *     hash
 * @param rollout the waves in which a new version reaches spread components; null = all copies get it at once
 */
@Value.Builder
@RecordStyle
public record ApplicationSpec(
        List<ComponentSpec> components,
        QosSpec qos,
        int tolerationSeconds,
        Fencing fencing,
        double minImprovementPercent,
        long cooldownSeconds,
        @Nullable FormatConversion converted,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, ClaimPolicy> claims,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean followsUse,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> callsNeedingConsent,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> labels,
        @Nullable RolloutSpec rollout)
        implements WithApplicationSpec {
    public ApplicationSpec {
        components = List.copyOf(components);
        fencing = fencing == null ? Fencing.None : fencing;
        labels = labels == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(labels));
        callsNeedingConsent = callsNeedingConsent == null ? List.of() : List.copyOf(callsNeedingConsent);
        claims = claims == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(claims));
    }

    /** Returns a copy with other values for {@link #claims} and {@link #followsUse}. */
    public ApplicationSpec withClaims(Map<String, ClaimPolicy> policies, boolean byUse) {
        return new ApplicationSpecBuilder()
                .from(this)
                .claims(policies)
                .followsUse(byUse)
                .build();
    }

    /**
     * Returns what the user says of a claim. Its exact name goes before a pattern, and a longer pattern before a
     * shorter one.
     */
    public Optional<ClaimPolicy> claimPolicy(String claim) {
        return Optional.ofNullable(claims.get(claim))
                .or(() -> claims.keySet().stream()
                        .filter(name -> name.endsWith("*") && claim.startsWith(name.substring(0, name.length() - 1)))
                        .max(Comparator.comparingInt(String::length))
                        .map(claims::get));
    }

    /** Whether the data of a claim keeps the components that use the claim in their cluster. */
    public boolean pins(String claim) {
        return claimPolicy(claim).orElse(ClaimPolicy.Pinned) == ClaimPolicy.Pinned;
    }

    /** Returns a copy that records the document format from which it was converted; null = it was not converted. */
    public ApplicationSpec convertedBy(@Nullable FormatConversion conversion) {
        return withConverted(conversion);
    }

    /**
     * Whether the application uses {@link Fencing#Strict}: a component's old pods must have stopped before its new pods
     * start, in the same or in another cluster.
     */
    @JsonIgnore
    public boolean isExclusive() {
        return fencing == Fencing.Strict;
    }

    public Optional<ComponentSpec> component(String name) {
        return components.stream().filter(c -> c.name().equals(name)).findFirst();
    }

    /**
     * Returns the {@code host:port} of each server outside the application, such as a broker, to which a component
     * should have a short round-trip time.
     */
    public Set<String> addresses() {
        return components.stream()
                .flatMap(component -> component.addresses().stream())
                .map(ExternalEndpoint::address)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Whether {@link #followsUse} can make a difference for this application: a component mounts a claim that it does
     * not list, has a custom resource whose operator may create claims, or is selected by another component's policy.
     */
    public boolean dependsOnUse() {
        ClaimUsage usage = new ClaimUsage(this);
        return SharedObjectFinder.resolve(components).stream()
                .anyMatch(component -> !usage.borrowed(component.name()).isEmpty()
                        || component.shared().stream().anyMatch(ObjectScope::isPolicy)
                        || ObjectIds.listedBy(component).stream().anyMatch(ObjectIds::isCustom));
    }

    /** Whether an earlier release accepted this version, and left mesh objects with the components that list them. */
    public boolean leavesMeshObjects() {
        SharedObjectFinder finder = new SharedObjectFinder(components);
        return components.stream()
                .flatMap(component -> finder.missingPolicies(component).stream())
                .anyMatch(ObjectScope::isOfMesh);
    }

    /** Returns the objects that go with a component: those that it shares, and its own. */
    public List<JsonNode> manifestsWith(ComponentSpec component) {
        return Stream.concat(sharedManifests(component).stream(), component.manifests().stream())
                .toList();
    }

    /** Returns the objects that the document has but QONNECT leaves alone, see {@link FormatConversion#skipped}. */
    public List<String> skippedObjects() {
        return converted == null ? List.of() : converted.skipped();
    }

    /** Whether a call is linked only if the Service's owner allows this application; see {@link #callsNeedingConsent}. */
    public boolean needsConsent(CrossAppServiceRef call) {
        return callsNeedingConsent.contains(call.host());
    }

    /** Returns the Services that the components name under {@code connectivity} in namespaces other than {@code own}. */
    public List<CrossAppServiceRef> callsBeyond(String own) {
        return components.stream()
                .flatMap(component -> component.foreignServices().stream())
                .filter(call -> !call.application().namespace().equals(own))
                .distinct()
                .toList();
    }

    /** Returns the calls into namespaces other than {@code own} that are linked without the consent of the Service's owner. */
    public List<CrossAppServiceRef> callsWithoutConsent(String own) {
        return callsBeyond(own).stream().filter(call -> !needsConsent(call)).toList();
    }

    /** Returns the clusters to which components were moved by hand, by component. */
    public Map<String, String> movesByHand() {
        Map<String, String> moves = new TreeMap<>();
        for (ComponentSpec component : components) {
            if (component.movedTo() != null) {
                moves.put(component.name(), component.movedTo());
            }
        }
        return moves;
    }

    /** Returns a copy in which exactly these components are moved by hand, each to its cluster. */
    public ApplicationSpec withMovesByHand(Map<String, String> moves) {
        return withComponents(
                components.stream().map(c -> c.withMovedTo(moves.get(c.name()))).toList());
    }

    /** Whether both have the same labels, moves by hand and deadlines. The hash leaves out the first two, and the time from which a deadline counts. */
    public boolean hasSameMetadata(ApplicationSpec other) {
        return labels.equals(other.labels) && movesByHand().equals(other.movesByHand()) && runs().equals(other.runs());
    }

    public boolean ordersHooks() {
        return components.stream().anyMatch(ComponentSpec::orderedHooks);
    }

    /** Whether any component has the field {@code spread}. */
    public boolean hasSpread() {
        return components.stream().anyMatch(component -> component.spread() != null);
    }

    /** Returns the components that run in one cluster. Only these can be tied to data, or take over objects. */
    public List<ComponentSpec> singleComponents() {
        return components.stream().filter(ComponentSpec::runsInOneCluster).toList();
    }

    /** Returns the manifests that a component uses and other components list. */
    public List<JsonNode> sharedManifests(ComponentSpec component) {
        return component.shared().isEmpty()
                ? List.of()
                : components.stream()
                        .flatMap(other -> other.manifests().stream())
                        .filter(manifest -> component.shared().contains(ObjectIds.of(manifest)))
                        .toList();
    }

    /** Returns the deadlines of those components that have one. */
    public List<RunSpec> runs() {
        return components.stream()
                .map(ComponentSpec::run)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns this spec with deadlines that count from the given time, unless they name another. */
    public ApplicationSpec publishedAt(Instant time) {
        return withComponents(components.stream()
                .map(c -> c.run() == null ? c : c.withRun(c.run().publishedAt(time)))
                .toList());
    }
}
