package io.qonnect.planner.joint;

import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.text.Phrases;
import io.qonnect.planner.selection.ExclusionReason;
import io.qonnect.planner.selection.LeaveReason;
import io.qonnect.qos.traffic.TrafficExplainer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The clusters that were chosen together for the components of an application. Checks and explains the round-trip times
 * between those clusters.
 */
public final class JointPlacement {
    /**
     * Maximum number of connections that the explanation of one component lists. The same limit applies to the better
     * clusters that the explanation lists.
     */
    private static final int MAX_NAMED = 3;

    private final List<JointPlacementComponent> members;
    private final List<ComponentConnection> connections;
    private final RoundTripTimeTable table;
    private final Map<String, Integer> indexes = new HashMap<>();
    private final int[] places;
    private final TrafficExplainer traffic;

    JointPlacement(
            List<JointPlacementComponent> members,
            List<ComponentConnection> connections,
            RoundTripTimeTable table,
            PricedTraffic priced,
            int[] places) {
        this.members = members;
        this.connections = connections;
        this.table = table;
        this.places = places;
        members.forEach(member -> indexes.put(member.name(), indexes.size()));
        traffic = new TrafficExplainer(priced.costs(), priced.flows(), this::clusterOf);
    }

    private Optional<String> clusterOf(String component) {
        return Optional.ofNullable(indexes.get(component))
                .map(member -> places[member])
                .filter(place -> place != PlacementOption.NOWHERE)
                .map(table.clusters()::get);
    }

    /** One connection of a component, evaluated as if the component were in the given cluster. */
    private record EvaluatedConnection(
            ComponentConnection connection,
            int member,
            String cluster,
            double millis,
            @Nullable String whyNoWay) {
        int other() {
            return connection.other(member);
        }

        boolean isForbidden() {
            return connection.forbids(millis) || whyNoWay != null;
        }
    }

    /** Records the cluster of a component that was placed after the search. */
    public void put(String component, String cluster) {
        places[index(component)] = table.index(cluster);
    }

    /** Returns why a component cannot go to a cluster while the other components stay in place; null = it can. */
    public @Nullable ExclusionReason rejection(String component, String cluster) {
        return connectionsOf(component, cluster).stream()
                .filter(EvaluatedConnection::isForbidden)
                .findFirst()
                .map(r -> new ExclusionReason(
                        r.whyNoWay() == null ? PendingComponent.TOO_FAR : PendingComponent.NO_NETWORK_PATH, text(r)))
                .orElse(null);
    }

    /**
     * Describes an outgoing call of the component that cannot work from the given cluster; null = there is none. Such a
     * call violates a Required latency limit or has no network path.
     */
    public @Nullable LeaveReason violation(String component, String cluster) {
        return connectionsOf(component, cluster).stream()
                .filter(r ->
                        r.connection().from() == r.member() && r.connection().heard() && r.isForbidden())
                .findFirst()
                .map(r -> new LeaveReason(LeaveReason.Kind.Connection, text(r)))
                .orElse(null);
    }

    /**
     * Returns sentences that explain a component's placement: the components that it was placed together with, and why
     * clusters with a better score were not chosen. The list is empty if the component has no relevant connection and
     * got its best cluster.
     *
     * @param refused clusters that could not take the component anyway
     */
    public List<String> reasons(String component, String cluster, Map<String, String> refused) {
        JointPlacementComponent member = members.get(index(component));
        CandidateCluster chosen = member.candidate(cluster);
        List<String> better = member.scores().candidates().stream()
                .takeWhile(c ->
                        chosen != null && (CandidateCluster.RANK.compare(c, chosen) < 0 || c.total() > chosen.total()))
                .map(CandidateCluster::cluster)
                .filter(c -> !refused.containsKey(c) && !member.failed().contains(c))
                .filter(c -> !member.isIn(c) || member.reasonToLeave() == null)
                .limit(MAX_NAMED)
                .toList();
        List<EvaluatedConnection> reaches = connectionsOf(component, cluster);
        List<String> chatty = traffic.partners(component);
        if (reaches.isEmpty() && chatty.isEmpty() && (better.isEmpty() || member.isIn(cluster))) {
            return List.of();
        }
        List<String> why = new ArrayList<>();
        boolean onlyTraffic = reaches.isEmpty() && !chatty.isEmpty();
        boolean onlyAddresses = !reaches.isEmpty()
                && chatty.isEmpty()
                && reaches.stream().allMatch(r -> members.get(r.other()).isAddress());
        why.add(component + " -> " + cluster
                + (onlyAddresses
                        ? ": placed by its distance to "
                        : onlyTraffic ? ": placed by its own cost and its traffic with " : ": placed together with ")
                + partners(reaches, chatty)
                + ", in one choice for the whole application.");
        reaches.stream().limit(MAX_NAMED).forEach(reach -> why.add(text(reach) + "."));
        why.addAll(traffic.describe(component, cluster));
        better.forEach(
                other -> why.add(TrafficExplainer.sentence(component, other, reasonAgainst(member, other, cluster))));
        return why;
    }

    private String partners(List<EvaluatedConnection> reaches, List<String> chatty) {
        List<String> names = Stream.concat(
                        reaches.stream().map(r -> members.get(r.other()).name()), chatty.stream())
                .distinct()
                .toList();
        String named = names.stream().limit(MAX_NAMED).collect(Collectors.joining(", "));
        if (names.size() > MAX_NAMED) {
            return named + Phrases.andMore(names.size() - MAX_NAMED);
        }
        return names.isEmpty() ? "the other components" : named;
    }

    /**
     * Returns why the cluster {@code other} was not chosen. The reason is the worst connection that would be longer
     * from that cluster, else the price of traffic, else a general reason.
     */
    private String reasonAgainst(JointPlacementComponent member, String other, String chosen) {
        return connectionsOf(member.name(), other).stream()
                .filter(r -> r.isForbidden()
                        || Double.isNaN(r.millis())
                        || r.millis() > table.millis(table.index(chosen), places[r.other()], false))
                .findFirst()
                .map(this::text)
                .or(() -> traffic.objection(member.name(), chosen, other))
                .orElse(member.isIn(chosen) ? "the application gains too little" : "other components need the room");
    }

    /**
     * Returns a component's connections to placed components: forbidden ones first, then by descending round-trip time.
     */
    private List<EvaluatedConnection> connectionsOf(String component, String cluster) {
        int member = index(component);
        return connections.stream()
                .filter(c -> c.touches(member) && places[c.other(member)] != PlacementOption.NOWHERE)
                .map(c -> evaluateConnection(c, member, cluster))
                .sorted(Comparator.comparing(EvaluatedConnection::isForbidden)
                        .thenComparingDouble(EvaluatedConnection::millis)
                        .reversed())
                .toList();
    }

    private EvaluatedConnection evaluateConnection(ComponentConnection connection, int member, String cluster) {
        int clusterIndex = table.index(cluster);
        int otherCluster = places[connection.other(member)];
        String whyNoWay = connection.from() == member
                ? connection.whyNoPath(clusterIndex, otherCluster)
                : connection.whyNoPath(otherCluster, clusterIndex);
        return new EvaluatedConnection(
                connection, member, cluster, table.millis(clusterIndex, otherCluster, false), whyNoWay);
    }

    private String text(EvaluatedConnection reach) {
        ComponentConnection connection = reach.connection();
        String otherCluster = table.clusters().get(places[reach.other()]);
        boolean consumes = connection.from() == reach.member();
        String from = members.get(connection.from()).name();
        String to = members.get(connection.to()).name();
        if (otherCluster.equals(reach.cluster())) {
            return from + " calls " + to + " within " + otherCluster + connection.verdict(reach.millis());
        }
        String caller = from + " in " + (consumes ? reach.cluster() : otherCluster);
        String called = members.get(connection.to()).isAddress()
                ? to
                : to + " in " + (consumes ? otherCluster : reach.cluster());
        return reach.whyNoWay() == null
                ? caller + " calls " + called + " over " + connection.text(reach.millis())
                        + connection.verdict(reach.millis())
                : caller + " has no network path to " + called + ": " + reach.whyNoWay();
    }

    private int index(String component) {
        Integer index = indexes.get(component);
        if (index == null) {
            throw new IllegalArgumentException(component + " is not part of the joint choice");
        }
        return index;
    }
}
