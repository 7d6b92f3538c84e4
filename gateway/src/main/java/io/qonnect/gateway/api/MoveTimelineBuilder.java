package io.qonnect.gateway.api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.SlotStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.MoveCollector;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.gateway.model.HistoryModel;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.decision.Outage;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.status.HealthCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the console's timeline of component moves. Recent moves come from the {@code decisions} topic, with their
 * causes. Moves that were already trimmed from it come from the {@code history} topic.
 */
final class MoveTimelineBuilder {
    /** The longest pause between two moves that the timeline shows as one group. */
    private static final Duration GROUP_GAP = Duration.ofMinutes(2);

    private static final int MOVES_PER_GROUP = 5;

    /**
     * The causes for which moves are also grouped by the cluster that they left, so that each lost or drained cluster
     * gets its own group.
     */
    private static final Set<String> CLUSTER_CAUSES =
            Set.of(DecisionCause.ClusterLost.name(), DecisionCause.ClusterDrained.name());

    /** The cause that is shown for a move whose cause is not recorded. */
    private static final String NO_CAUSE = "Unknown";

    private MoveTimelineBuilder() {}

    /**
     * A component was placed in a cluster.
     *
     * @param at when the leader decided it
     * @param from null = this is the first placement
     * @param cause such as {@code ClusterLost}, {@code BetterOffer} or {@code WishChanged}; {@code Unknown} for old
     *     moves
     * @param arrived when the new copy served; null = not yet, or never
     * @param downSince since when no copy served, which for a lost cluster is when it fell silent; null = users did not wait, or that is not recorded
     * @param waitedSeconds how long users waited; null = they did not, still do, or that is not recorded
     * @param afterLoss whether users waited because the cluster {@code from} was lost
     */
    record Move(
            AppKey application,
            String component,
            Instant at,
            @Nullable String from,
            String to,
            String cause,
            String why,
            @Nullable Instant arrived,
            @Nullable Instant downSince,
            @Nullable Double waitedSeconds,
            @JsonIgnore boolean afterLoss) {}

    /**
     * Moves that followed each other closely, for one cause.
     *
     * @param at the time of the first move
     * @param cluster the cluster that was lost or drained; null = the moves have another cause
     * @param served the number of moves whose new component copy has served
     * @param longestSeconds the longest time until a new copy served; null = none has served
     * @param longestWaitSeconds the longest time that users waited; null = none is recorded
     * @param moves the first few moves
     */
    record MoveGroup(
            Instant at,
            String cause,
            @Nullable String cluster,
            int count,
            int served,
            @Nullable Double longestSeconds,
            @Nullable Double longestWaitSeconds,
            List<Move> moves) {}

    /**
     * The clusters of a component over time, oldest first.
     *
     * @param slot the numbered slot of a spread component; null = the component is not spread
     */
    record Lane(
            String component, List<Stay> stays, @Nullable String slot) {}

    /**
     * The time of a component in one cluster. Stays overlap while the new copy starts.
     *
     * @param from null = since before the oldest record
     * @param until null = the stay goes on
     * @param cause null = not known
     * @param why empty = not known
     * @param served when the component began to serve there; null = not yet, never, or not known
     * @param lost whether the stay ended because the cluster was lost
     */
    record Stay(
            String cluster,
            @Nullable Instant from,
            @Nullable Instant until,
            @Nullable String cause,
            String why,
            @Nullable Instant served,
            boolean lost) {}

    /** Returns the moves and first placements of an application, oldest first. */
    static List<Move> of(FederationView view, HistoryModel historyModel, AppKey application) {
        List<Move> moves = new ArrayList<>();
        Map<String, Instant> oldest = new HashMap<>();
        for (MoveCollector.Move move : view.moves(application)) {
            oldest.putIfAbsent(move.component(), move.at());
            String cause = Objects.requireNonNullElse(move.cause(), NO_CAUSE);
            Optional<Outage> outage = Optional.ofNullable(move.outage());
            moves.add(new Move(
                    application,
                    move.component(),
                    move.at(),
                    move.from(),
                    move.to(),
                    cause,
                    move.why(),
                    move.arrived(),
                    outage.map(Outage::since).orElse(null),
                    outage.map(Outage::waitedSeconds).orElse(null),
                    outage.filter(one -> one.lost() && one.cluster().equals(move.from()))
                            .isPresent()));
        }
        for (Savings.TimedMove finished : historyModel.history(history -> history.moves(application))) {
            HistoryRecord.Move move = finished.move();
            String component = move.component().component();
            if (finished.at().isBefore(oldest.getOrDefault(component, Instant.MAX))) {
                Instant startedAt = finished.at().minusMillis(Math.round(move.seconds() * 1000));
                moves.add(new Move(
                        application,
                        component,
                        startedAt,
                        move.from(),
                        move.to(),
                        causeOf(move),
                        move.reason(),
                        finished.at(),
                        null,
                        null,
                        false));
            }
        }
        moves.sort(Comparator.comparing(Move::at));
        return moves;
    }

    /** Returns the cause of a move from the history, named as the trigger of a decision is. */
    private static String causeOf(HistoryRecord.Move move) {
        return switch (Objects.requireNonNullElse(move.cause(), MoveCause.UNKNOWN)) {
            case Gain -> DecisionCause.BetterOffer.name();
            case Failover -> DecisionCause.ClusterLost.name();
            case Drain -> DecisionCause.ClusterDrained.name();
            case ServiceLevel -> DecisionCause.ServiceLevel.name();
            case Wish -> DecisionCause.WishChanged.name();
            case Other, UNKNOWN -> NO_CAUSE;
        };
    }

    /** Groups moves by cause, the newest group first. */
    static List<MoveGroup> groups(Stream<Move> moves) {
        List<List<Move>> groups = new ArrayList<>();
        Map<String, List<Move>> open = new HashMap<>();
        moves.sorted(Comparator.comparing(Move::at)).forEach(move -> {
            String cause = move.cause() + "/" + causingCluster(move);
            List<Move> group = open.get(cause);
            if (group == null || group.getLast().at().plus(GROUP_GAP).isBefore(move.at())) {
                group = new ArrayList<>();
                groups.add(group);
                open.put(cause, group);
            }
            group.add(move);
        });
        Collections.reverse(groups);
        return groups.stream().map(MoveTimelineBuilder::group).toList();
    }

    private static @Nullable String causingCluster(Move move) {
        return CLUSTER_CAUSES.contains(move.cause()) ? move.from() : null;
    }

    private static MoveGroup group(List<Move> moves) {
        Move first = moves.get(0);
        List<Double> seconds = moves.stream()
                .flatMap(move -> Stream.ofNullable(move.arrived())
                        .map(arrived -> Duration.between(move.at(), arrived).toMillis() / 1000.0))
                .toList();
        return new MoveGroup(
                first.at(),
                first.cause(),
                causingCluster(first),
                moves.size(),
                seconds.size(),
                seconds.stream().max(Double::compare).orElse(null),
                moves.stream()
                        .flatMap(move -> Stream.ofNullable(move.waitedSeconds()))
                        .max(Double::compare)
                        .orElse(null),
                moves.stream().limit(MOVES_PER_GROUP).toList());
    }

    /** Returns the clusters of each numbered slot over time, given the moves of the application. Sites never move, and have no lane. */
    static List<Lane> lanes(ComponentStatus component, List<Move> ofApplication) {
        List<Move> moves = ofApplication.stream()
                .filter(move -> move.component().equals(component.component()))
                .toList();
        if (component.spread() == null) {
            return List.of(lane(component, null, presentCluster(component), moves));
        }
        return component.slots().stream()
                .filter(slot -> !slot.isSite() && !component.hasSites())
                .sorted(Comparator.comparing(SlotStatus::slot))
                .map(slot -> {
                    // a slot without a cluster may still have a copy in a lost one
                    String cluster = Stream.concat(
                                    Stream.of(slot.movingTo(), slot.cluster()),
                                    component.copies().stream()
                                            .filter(copy -> slot.slot().equals(copy.slot()))
                                            .map(ComponentStatus.CopyStatus::cluster))
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(null);
                    return lane(component, slot.slot(), cluster, leadingTo(cluster, moves));
                })
                .toList();
    }

    /** Returns the chain of moves that ends in a cluster. The chain follows clusters, because slots may have been renumbered. */
    private static List<Move> leadingTo(@Nullable String cluster, List<Move> moves) {
        List<Move> chain = new ArrayList<>();
        String next = cluster;
        for (int i = moves.size() - 1; i >= 0 && next != null; i--) {
            if (moves.get(i).to().equals(next)) {
                chain.add(moves.get(i));
                next = moves.get(i).from();
            }
        }
        Collections.reverse(chain);
        return chain;
    }

    private static Lane lane(
            ComponentStatus component, @Nullable String slot, @Nullable String present, List<Move> moves) {
        List<Stay> stays = new ArrayList<>();
        String first = moves.isEmpty() ? present : moves.get(0).from();
        if (first != null) {
            End end = end(component, first, moves, 0);
            stays.add(new Stay(first, null, end.at(), null, "", null, end.lost()));
        }
        for (int i = 0; i < moves.size(); i++) {
            Move move = moves.get(i);
            End end = end(component, move.to(), moves, i + 1);
            stays.add(new Stay(move.to(), move.at(), end.at(), move.cause(), move.why(), move.arrived(), end.lost()));
        }
        return new Lane(component.component(), stays, slot);
    }

    private static @Nullable String presentCluster(ComponentStatus component) {
        return component.cluster() != null
                ? component.cluster()
                : component.copies().stream()
                        .filter(copy -> copy.state() == CopyState.Stranded)
                        .map(ComponentStatus.CopyStatus::cluster)
                        .findFirst()
                        .orElse(null);
    }

    /** The end of a stay; {@code at} is null while the stay goes on. */
    private record End(@Nullable Instant at, boolean lost) {}

    /**
     * Returns when a component left a cluster. Normally that is when it began to serve in the next cluster. If users
     * waited in between, it is when the cluster fell silent or the component was stopped there.
     *
     * @param next the index of the move away from the cluster
     */
    private static End end(ComponentStatus component, String cluster, List<Move> moves, int next) {
        if (next >= moves.size()) {
            boolean replaces = component.copies().stream()
                    .anyMatch(copy -> copy.cluster().equals(cluster) && copy.state() == CopyState.Preparing);
            boolean lost = component.health().cause() == HealthCause.ClusterLost && !replaces;
            return new End(lost ? component.health().since() : null, lost);
        }
        Move move = moves.get(next);
        Instant downSince = move.downSince();
        // a replacement that was given up began after the outage did
        if (downSince != null
                && (next == 0 || downSince.isAfter(moves.get(next - 1).at()))) {
            return new End(downSince, move.afterLoss());
        }
        if (move.cause().equals(DecisionCause.ClusterLost.name())) {
            return new End(move.at(), true);
        }
        boolean givenUp = move.arrived() == null && next + 1 < moves.size();
        return new End(givenUp ? moves.get(next + 1).at() : move.arrived(), false);
    }
}
