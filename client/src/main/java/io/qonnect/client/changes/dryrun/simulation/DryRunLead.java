package io.qonnect.client.changes.dryrun.simulation;

import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.lead.FirstLatencyMeasurementGate;
import io.qonnect.planner.lead.LeadEffect;
import io.qonnect.planner.lead.LeadInput;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes what the lead would decide, for one spec or for all applications. Runs a separate {@code LeadCore} on the
 * records of the topics, and writes nothing. No I/O; not thread safe.
 *
 * <p>The result may differ from the real decisions: this lead does not know for how long returned clusters have been
 * alive, and assumes that calls arrive wherever two clusters have a network path.
 */
public final class DryRunLead {
    /**
     * Maximum number of score sheets that a dry run requests for one wish. A sheet lists 32 clusters; if none of these
     * clusters has capacity, a sheet with the next best clusters is requested.
     */
    private static final int MAX_SHEETS = 32;

    /**
     * How much later than the lead the Kafka Streams application notices that a cluster is silent. During this time,
     * the simulated scores still treat a lost cluster as ready.
     */
    private static final Duration ASSESS_LAG = Duration.ofSeconds(20);

    /** How far the dry run of a version looks ahead for moves with data. It shows no move that waits for a long cooldown. */
    private static final Duration DATA_HORIZON = Duration.ofMinutes(5);

    private static final Duration REMOVAL_HORIZON = Duration.ofSeconds(10);

    private final DryRunInput dryRunInput;
    private final Instant now;
    private @Nullable List<ScoreSheet> presentSheets;

    /**
     * A decision with the score sheet that it was made from.
     *
     * @param inWaves the components that get the wish in waves
     */
    public record PlannedDecision(Decision decision, ScoreSheet sheet, List<String> inWaves) {}

    public DryRunLead(DryRunInput dryRunInput, Instant now) {
        this.dryRunInput = dryRunInput;
        this.now = now;
    }

    /**
     * Plans one wish, which must not be a deletion.
     *
     * @return the immediate decision for the application, which may only start a move, or with spread components or data the last one; empty = no decision is possible
     */
    public Optional<PlannedDecision> decide(Wish wish) {
        SimulatedClockLead lead = new SimulatedClockLead(dryRunInput, dryRunInput.wishes(), now);
        ScoreSimulator score = new ScoreSimulator(dryRunInput, now);
        lead.feed(new LeadInput.WishRead(0, wish));
        score.onWish(wish);
        score.wake(wish.application());
        // no agent measures round-trip times for a dry run, so skip the lead's wait for the first measurements
        lead.advanceClock(Duration.ofNanos(FirstLatencyMeasurementGate.MAX_WAIT_NANOS));
        Decision present = dryRunInput.decisions().get(wish.application());
        if (hasSpread(wish) || (present != null && present.rollout() != null)) {
            return settleOne(wish, lead, score, SimulatedClockLead.HORIZON);
        }
        if (present != null && !present.data().isEmpty()) {
            // a cluster sends one component at a time, so the moves of other applications must end
            dryRunInput.wishes().forEach((key, other) -> {
                if (!key.equals(wish.application())
                        && movesData(dryRunInput.decisions().get(key))) {
                    score.onWish(other);
                    score.wake(key);
                }
            });
            return settleOne(wish, lead, score, DATA_HORIZON);
        }
        if (present != null && !present.runs().isEmpty()) {
            // a new run gets its cluster only when the Jobs of the last one are removed
            return settleOne(wish, lead, score, REMOVAL_HORIZON);
        }
        ScoreSheet newest = null;
        for (int i = 0; i < MAX_SHEETS; i++) {
            for (ScoreSheet sheet : score.takeSheets(true)) {
                newest = sheet;
                lead.feed(new LeadInput.SheetRead(sheet));
                lead.decide().stream()
                        .filter(LeadEffect.RequestRescore.class::isInstance)
                        .forEach(rescoreRequest ->
                                score.onRescore(((LeadEffect.RequestRescore) rescoreRequest).rescore()));
            }
        }
        Decision decision = lead.decisions().get(wish.application());
        return newest == null || decision == null || decision.generation() != wish.generation()
                ? Optional.empty()
                : Optional.of(new PlannedDecision(decision, newest, List.of()));
    }

    /**
     * Plans a wish until the lead makes no further decision on it. The first decision would show too little, because a move with data
     * changes the choice last, slots move one at a time, and a federation's first siblings wait for leads of earlier releases.
     */
    private static Optional<PlannedDecision> settleOne(
            Wish wish, SimulatedClockLead lead, ScoreSimulator score, Duration horizon) {
        Set<String> inWaves = new TreeSet<>();
        DryRunLoop loop = new DryRunLoop(
                lead,
                score,
                decision -> Optional.ofNullable(decision.rollout())
                        .filter(rollout -> wish.application().equals(decision.application())
                                && rollout.generation() == wish.generation()
                                && rollout.state() == Rollout.State.Progressing
                                && rollout.wave() > 0)
                        .ifPresent(rollout -> inWaves.addAll(rollout.components())));
        loop.runUntil(lead.elapsed().plus(horizon));
        return Optional.ofNullable(lead.decisions().get(wish.application()))
                .filter(decision -> decision.generation() == wish.generation())
                .map(decision ->
                        new PlannedDecision(decision, score.sheetOf(wish.application()), List.copyOf(inWaves)));
    }

    private static boolean movesData(@Nullable Decision decision) {
        return decision != null && decision.data().values().stream().anyMatch(data -> data.transfer() != null);
    }

    private static boolean hasSpread(Wish wish) {
        return wish.wanted().filter(ApplicationSpec::hasSpread).isPresent();
    }

    /**
     * Simulates a change, such as a drained or lost cluster, until no application moves any more. As in production, the
     * lead learns of the change before the clusters are scored again, so its first choices use the old scores.
     *
     * @param changed the input after the change; pass the current input to see what would happen without a change
     */
    public DryRunFinalState settle(DryRunInput changed) {
        SimulatedClockLead lead = new SimulatedClockLead(changed, dryRunInput.wishes(), now);
        ScoreSimulator score = new ScoreSimulator(dryRunInput, now);
        dryRunInput.wishes().values().forEach(score::onWish);
        if (presentSheets == null) {
            presentSheets = score.takeSheets(true);
        }
        presentSheets.forEach(score::adopt);
        presentSheets.forEach(lead::read);
        changed.wishes().forEach((key, wish) -> {
            if (wish.deleted()) {
                lead.feed(new LeadInput.WishRead(0, wish));
            }
            // any cluster may become a site, and no score would show that
            if (!lead.isSettled(wish) || isAffected(key, changed) || hasSpread(wish)) {
                score.wake(key);
            }
        });
        score.takeSheets(true).forEach(lead::read);
        DryRunLoop dryRunLoop = new DryRunLoop(lead, score, decision -> {});
        dryRunLoop.decide();
        changed.clusters().values().forEach(score::onCluster);
        changed.wishes().forEach((key, wish) -> {
            Wish before = dryRunInput.wishes().get(key);
            if (before == null || before.generation() != wish.generation()) {
                score.onWish(wish);
                score.wake(key);
            }
        });
        if (!changed.lost().isEmpty()) {
            dryRunLoop.runUntil(ASSESS_LAG);
            changed.lost().forEach(score::onSilence);
        }
        dryRunLoop.runUntil(SimulatedClockLead.HORIZON);
        return dryRunLoop.result();
    }

    /**
     * Simulates the coming time for one application, while the values of the clusters follow their calendars and forecasts. All other applications stay where they are.
     *
     * @param changes the times at which values change, in order; each is before {@code end}
     * @return the decisions on the application, in order, with the times at which the lead would make them
     */
    public List<Decision> runAhead(Wish wish, List<Instant> changes, Instant end) {
        SimulatedClockLead lead = new SimulatedClockLead(dryRunInput, dryRunInput.wishes(), now);
        ScoreSimulator score = new ScoreSimulator(dryRunInput, now);
        score.onWish(wish);
        score.wake(wish.application());
        List<Decision> decisions = new ArrayList<>();
        DryRunLoop dryRunLoop = new DryRunLoop(lead, score, decisions::add);
        for (Instant change : changes) {
            dryRunLoop.passUntil(Duration.between(now, change));
            score.advanceTo(change);
        }
        dryRunLoop.runUntil(Duration.between(now, end));
        return decisions.stream()
                .filter(decision -> wish.application().equals(decision.application()))
                .toList();
    }

    /** Whether an application has a copy in a cluster that is lost, or whose registration changes. */
    private boolean isAffected(AppKey key, DryRunInput changed) {
        return Stream.ofNullable(dryRunInput.decisions().get(key))
                .flatMap(decision -> decision.copies().stream())
                .map(Copy::cluster)
                .anyMatch(cluster -> changed.lost().contains(cluster)
                        || !registration(dryRunInput, cluster).equals(registration(changed, cluster)));
    }

    private static Optional<ClusterRegistration> registration(DryRunInput source, String cluster) {
        return Optional.ofNullable(source.clusters().get(cluster)).map(ClusterRecords::registration);
    }
}
