package io.qonnect.client.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.status.risk.IgnoredInput;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Silence;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.objective.AmountFormatter;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The status of a cluster.
 *
 * @param cluster name of the cluster
 * @param tier cloud, fog or edge
 * @param state the overall state
 * @param reason why the cluster is not Ready; null = the cluster is Ready
 * @param region null = not known
 * @param gatewayAddress null = none
 * @param copies number of component copies that the cluster must run
 * @param capacity capacity of its nodes
 * @param facts values by metric
 * @param labels labels for {@code clusterAffinity}
 * @param lastReport time of the agent's last report; null = never
 * @param pools the kinds of nodes; empty = all nodes are alike
 * @param label the word to show: {@code Lost}, {@code Silent}, or else the state, which follows a silence later than the lead does
 * @param silentSince when a silent cluster last showed that it works; null = it is not silent
 */
public record ClusterStatus(
        String cluster,
        Tier tier,
        State state,
        @Nullable String reason,
        @Nullable String region,
        @Nullable String gatewayAddress,
        int copies,
        Capacity capacity,
        Map<String, Fact> facts,
        Map<String, String> labels,
        @Nullable Instant lastReport,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<NodePool> pools,
        String label,
        @Nullable Instant silentSince) {
    /** The label of a cluster that the lead has declared lost. */
    public static final String LOST = "Lost";

    /** The state of a cluster. */
    public enum State {
        Ready,
        Cordoned,
        /** The cluster's components are being moved to other clusters. */
        Draining,
        NotReady,
        /** The cluster is registered and has never reported. */
        Silent,
        /** The cluster reports and is not registered. */
        Unregistered,
        /** The cluster is no longer trusted: it gets no commands, and its reports are ignored. */
        Revoked
    }

    /** Returns every cluster that is registered or reports. A removed cluster is listed until its agent stops. */
    public static List<ClusterStatus> all(FederationView view) {
        return all(view, application -> true);
    }

    /**
     * Returns every cluster that is registered or reports, and counts only the component copies of the selected
     * applications.
     */
    public static List<ClusterStatus> all(FederationView view, Predicate<AppKey> counted) {
        Set<String> names = new TreeSet<>(view.clusters().keySet());
        view.profiles().values().stream()
                .filter(p -> p.registered() || p.ready())
                .forEach(p -> names.add(p.cluster()));
        view.registrations().values().stream()
                .filter(ClusterRegistration::isRemoved)
                .forEach(removed -> names.remove(removed.name()));
        Map<String, Integer> copies = new HashMap<>();
        view.decisionState().decisions().entrySet().stream()
                .filter(entry -> counted.test(entry.getKey()))
                .flatMap(entry -> entry.getValue().copies().stream())
                .filter(copy -> copy.state().runs())
                .forEach(copy -> copies.merge(copy.cluster(), 1, Integer::sum));
        return names.stream()
                .map(name -> of(view, name, copies.getOrDefault(name, 0)))
                .toList();
    }

    private static ClusterStatus of(FederationView view, String name, int copies) {
        ClusterRegistration registration = view.clusters().get(name);
        ClusterProfile profile = view.profiles().get(name);
        Instant lastReportAt = view.lastReport(name).map(Instant::ofEpochMilli).orElse(null);
        if (registration != null && registration.revoked()) {
            return new ClusterStatus(
                    name,
                    registration.tier(),
                    State.Revoked,
                    "It gets no commands, and its reports are ignored.",
                    registration.region(),
                    registration.gatewayAddress(),
                    copies,
                    Capacity.NONE,
                    Map.of(),
                    registration.labels(),
                    null,
                    List.of(),
                    State.Revoked.name(),
                    null);
        }
        if (profile == null) {
            return new ClusterStatus(
                    name,
                    registration == null ? Tier.UNKNOWN : registration.tier(),
                    State.Silent,
                    "Its agent has reported nothing yet.",
                    registration == null ? null : registration.region(),
                    registration == null ? null : registration.gatewayAddress(),
                    copies,
                    Capacity.NONE,
                    Map.of(),
                    registration == null ? Map.of() : registration.labels(),
                    lastReportAt,
                    List.of(),
                    State.Silent.name(),
                    null);
        }
        State state = state(profile, registration);
        Optional<Silence> silence = view.silences().of(name);
        String label = view.silences().isLost(name)
                ? LOST
                : (silence.filter(one -> !one.heard()).isPresent() ? State.Silent : state).name();
        return new ClusterStatus(
                name,
                profile.tier(),
                state,
                silence.filter(one -> !one.heard()).isPresent()
                        ? ClusterProfile.NO_HEARTBEATS
                        : profile.notReadyReason(),
                profile.region(),
                profile.gatewayAddress(),
                copies,
                profile.capacity(),
                profile.facts(),
                profile.labels(),
                lastReportAt,
                profile.pools(),
                label,
                silence.map(Silence::since).orElse(null));
    }

    private static State state(ClusterProfile profile, @Nullable ClusterRegistration registration) {
        if (!profile.registered()) {
            return State.Unregistered;
        }
        if (!profile.ready()) {
            return profile.incarnation().isEmpty() ? State.Silent : State.NotReady;
        }
        if (registration != null && registration.draining()) {
            return State.Draining;
        }
        return profile.cordoned() ? State.Cordoned : State.Ready;
    }

    public ClusterStatus withoutLastReport() {
        return new ClusterStatus(
                cluster,
                tier,
                state,
                reason,
                region,
                gatewayAddress,
                copies,
                capacity,
                facts,
                labels,
                null,
                pools,
                label,
                silentSince);
    }

    /** Formats the value of a metric for tables, such as {@code 2.40 W}, {@code 2.40 W (stale)}, {@code 2.40 W (estimate)} or {@code unknown}. */
    @JsonIgnore
    public String fact(String metric) {
        return text(facts.get(metric));
    }

    /** Formats a value as {@link #fact} does; null = there is none. */
    public static String text(@Nullable Fact fact) {
        Double value = fact == null ? null : fact.value();
        if (fact == null || value == null || fact.state() == FactState.Unknown) {
            return "unknown";
        }
        String text = AmountFormatter.text(value, fact.unit()) + (fact.isEstimate() ? " (estimate)" : "");
        return fact.state() == FactState.Stale
                ? text + " (" + FactState.Stale.name().toLowerCase(Locale.ROOT) + ")"
                : text;
    }

    /** Formats the power of a node for tables, or its idle power if only that is known. */
    @JsonIgnore
    public String power() {
        boolean onlyIdle = !hasValue(Metric.POWER) && hasValue(Metric.IDLE_POWER);
        return onlyIdle ? "idle " + fact(Metric.IDLE_POWER.id()) : fact(Metric.POWER.id());
    }

    private boolean hasValue(Metric metric) {
        Fact fact = facts.get(metric.id());
        return fact != null && fact.value() != null;
    }

    /** Returns the readings that have no effect, because a declared value hides them; a sentence each. */
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public List<String> ignored() {
        return Warning.texts(IgnoredInput.ofValues(cluster, facts));
    }
}
