package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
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
 */
public record ApplicationSpec(
        List<ComponentSpec> components,
        QosSpec qos,
        int tolerationSeconds,
        Fencing fencing,
        double minImprovementPercent,
        long cooldownSeconds,
        @Nullable FormatConversion converted) {
    public ApplicationSpec {
        components = List.copyOf(components);
        fencing = fencing == null ? Fencing.None : fencing;
    }

    public ApplicationSpec withComponents(List<ComponentSpec> others) {
        return new ApplicationSpec(
                others, qos, tolerationSeconds, fencing, minImprovementPercent, cooldownSeconds, converted);
    }

    /** Returns a copy that records the document format from which it was converted; null = it was not converted. */
    public ApplicationSpec convertedBy(@Nullable FormatConversion conversion) {
        return new ApplicationSpec(
                components, qos, tolerationSeconds, fencing, minImprovementPercent, cooldownSeconds, conversion);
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
}
