package io.qonnect.client.analysis.whatif;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.changes.dryrun.simulation.DryRunLead;
import io.qonnect.client.status.component.SlotStatus;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.ValueTrend;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.reading.ReadingSeries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The moves that the lead will make for an application if calendars and forecasts come true. A dry run of the lead and of Score finds them, so gains, cooldowns, pauses, data and room count as in production.
 *
 * @param until the end of the time that the forecast covers
 * @param moves the moves of all components, in order. A move that is already under way is not among them
 */
public record MoveForecast(Instant until, List<ForeseenMove> moves) {

    /** The most times at which a dry run scores the clusters. Calendars whose intervals do not align could have thousands. */
    private static final int MAX_CHANGES = 96;

    /**
     * A move that the lead is expected to decide.
     *
     * @param cause the type of the decision's trigger, such as {@code BetterOffer}; null = the decision has none
     * @param why the lead's reason for the new cluster
     * @param slot the number of the slot, from 1; null = the component has only one
     */
    public record ForeseenMove(
            String component,
            Instant at,
            String from,
            String to,
            @Nullable String cause,
            String why,
            @Nullable String slot) {}

    public MoveForecast {
        moves = List.copyOf(moves);
    }

    /** Forecasts the moves for as long as Score looks ahead; fails with a {@link RequestFailed} if there is no such application, or no dry run is possible. */
    public static MoveForecast of(DryRunSnapshot state, AppKey application, Instant now) {
        state.requireUsable();
        DryRunInput input = state.situation();
        Wish wish = input.wishes().get(application);
        if (wish == null || wish.deleted()) {
            throw RequestFailed.refused("There is no application " + application + ".");
        }
        Instant until = now.plus(ReadingSeries.HORIZON);
        List<Decision> decisions = new DryRunLead(input, now).runAhead(wish, changes(input, now, until), until);
        Map<Slot, String> places = new HashMap<>();
        Optional.ofNullable(input.decisions().get(application))
                .ifPresent(present -> present.choices().forEach(choice -> places.put(choice.slot(), choice.cluster())));
        List<ForeseenMove> moves = new ArrayList<>();
        for (Decision decision : decisions) {
            for (ClusterChoice choice : decision.choices()) {
                String from = places.put(choice.slot(), choice.cluster());
                if (from != null && !from.equals(choice.cluster())) {
                    moves.add(move(decision, choice, from));
                }
            }
        }
        return new MoveForecast(until, moves);
    }

    private static ForeseenMove move(Decision decision, ClusterChoice choice, String from) {
        String why = choice.why().stream()
                .findFirst()
                .map(first -> MoveExplainer.withoutHead(first, choice.component(), choice.cluster()))
                .orElse("");
        DecisionTrigger trigger = decision.trigger();
        return new ForeseenMove(
                choice.component(),
                decision.at(),
                from,
                choice.cluster(),
                trigger == null ? null : trigger.type(),
                why,
                decision.slotsOf(choice.component()).size() > 1 ? SlotStatus.nameOf(choice.slot()) : null);
    }

    /** Returns the times at which a value of any cluster is expected to change. Of too many, evenly spread ones are kept, the last included. */
    private static List<Instant> changes(DryRunInput input, Instant now, Instant until) {
        List<Instant> all = input.clusters().values().stream()
                .flatMap(cluster -> Stream.ofNullable(cluster.profile()))
                .flatMap(profile -> Stream.concat(
                        Stream.of(profile.facts()), profile.pools().stream().map(NodePool::facts)))
                .flatMap(facts -> facts.values().stream())
                .flatMap(fact -> Stream.ofNullable(fact.course()))
                .flatMap(trend -> trend.steps().stream())
                .map(ValueTrend.Step::from)
                .filter(time -> time.isAfter(now) && time.isBefore(until))
                .distinct()
                .sorted()
                .toList();
        return all.size() <= MAX_CHANGES
                ? all
                : IntStream.rangeClosed(1, MAX_CHANGES)
                        .mapToObj(i -> all.get(i * all.size() / MAX_CHANGES - 1))
                        .toList();
    }

    /** Returns the moves of one component, in order. */
    public List<ForeseenMove> of(String component) {
        return moves.stream().filter(move -> move.component().equals(component)).toList();
    }

    /** Returns the moves of one numbered slot, in order. */
    public List<ForeseenMove> of(Slot slot) {
        return of(slot.component()).stream()
                .filter(move ->
                        move.slot() == null ? slot.isFirst() : move.slot().equals(SlotStatus.nameOf(slot)))
                .toList();
    }
}
