package io.qonnect.planner.dryrun;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.lead.Arrival;
import io.qonnect.planner.lead.Effect;
import io.qonnect.planner.lead.Input;
import io.qonnect.planner.lead.LeadCore;
import io.qonnect.planner.lead.Settings;
import io.qonnect.planner.leadership.TermTimes;
import io.qonnect.planner.liveness.LivenessChange;
import io.qonnect.planner.liveness.LivenessTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A {@link LeadCore} with a clock and a log of its own. It has the default limits, except that silence takes longer to count
 * than a dry run lasts: the clock can then jump from one deadline to the next without heartbeats in between.
 */
final class OfflineLead {
    /** How far a dry run looks ahead. */
    static final Duration HORIZON = Duration.ofDays(30);

    private static final String NAME = "rehearsal";
    private static final Settings USUAL = Settings.defaults(NAME, NAME);

    /** The silence after which a real lead declares a cluster Lost. */
    static final Duration USUALLY_LOST_AFTER = Duration.ofNanos(USUAL.liveness().lostAfter());

    private static final Duration LOST_AFTER = HORIZON.multipliedBy(5);

    /** Number of heartbeats after which a lead trusts the reports of a cluster that was Lost. */
    private static final int BEATS = 3;

    private final LeadCore core;
    private final Situation situation;
    private final Map<String, ModelAgent> agents = new TreeMap<>();
    private final List<Effect> effects = new ArrayList<>();
    private final Set<AppKey> planned = new HashSet<>();
    private final Instant start;
    private final long startNanos;
    private final boolean massFailure;
    private long nanos;

    /** Brings a lead to the state of the situation, and lets it lead. It has no wishes yet. */
    OfflineLead(Situation situation, Instant now) {
        this.situation = situation;
        this.start = now;
        Duration never = LOST_AFTER.multipliedBy(10);
        core = new LeadCore(new Settings(
                situation.systemId(),
                NAME,
                USUAL.leaseTtl(),
                TermTimes.of(never, never),
                LivenessTimes.of(
                        HORIZON.multipliedBy(4),
                        LOST_AFTER,
                        Duration.ZERO,
                        USUAL.liveness().massShare()),
                USUAL.copies(),
                USUAL.movesAtOnce(),
                USUAL.trim()));
        situation.clusters().forEach((name, cluster) -> read(cluster, now));
        // clusters that are silent already have been lost one by one, or an operator is going to confirm their loss
        awaitLoss(Set.of());
        give(new Input.ResumeRequested(null, null));
        awaitLoss(situation.lost());
        startNanos = nanos;
        readDecisions();
        lead();
        massFailure = effects.stream()
                .anyMatch(effect -> effect instanceof Effect.Emit emit
                        && emit.event().reason().equals(LivenessChange.Kind.MassFailure.name()));
        give(new Input.ResumeRequested(null, null));
        effects.clear();
    }

    private void read(ClusterRecords cluster, Instant now) {
        String name = cluster.name();
        Optional.ofNullable(cluster.registration()).ifPresent(one -> give(new Input.RegistrationRead(name, one)));
        Optional.ofNullable(cluster.profile()).ifPresent(profile -> give(new Input.ProfileRead(profile)));
        ModelAgent agent = new ModelAgent(cluster, now);
        agents.put(name, agent);
        report(name, agent.all());
    }

    /** Lets the time pass after which silent clusters are Lost, in steps that the lead does not take for pauses. */
    private void awaitLoss(Set<String> silent) {
        for (int step = 0; step < 3; step++) {
            nanos += LOST_AFTER.toNanos() * 2 / 5;
            agents.forEach((name, agent) ->
                    report(name, agent.isHeard() && !silent.contains(name) ? agent.beat() : List.of()));
            give(new Input.Drained());
        }
    }

    /** Reads the newest decisions as they are written again before a log is trimmed. */
    private void readDecisions() {
        long epoch = situation.epoch() + 1;
        String term = "earlier";
        give(new Input.DecisionRead(0, Decision.barrier(new Stamp(epoch, 0), term, situation.systemId(), start, NAME)));
        situation.decisions().forEach((key, decision) -> {
            long next = core.fold().nextOffset();
            give(new Input.DecisionRead(next, decision.refreshed(new Stamp(epoch, next), term, decision.at(), NAME)));
            decision.copies()
                    .forEach(copy -> agent(copy.cluster())
                            .ifPresent(agent -> agent.found(key.component(copy.component()), copy)));
        });
        give(new Input.Drained());
        for (int beat = 0; beat < BEATS; beat++) {
            working().forEach((name, agent) -> report(name, agent.beat()));
        }
        measure();
    }

    private void lead() {
        give(new Input.TermGranted(core.fold().epoch() + 1, NAME));
        give(new Input.LeaseRenewed(Long.MAX_VALUE));
        give(new Input.SharedCaughtUp());
        give(new Input.PartitionCaughtUp(0));
        agents.keySet().forEach(cluster -> give(new Input.ReportsCaughtUp(cluster)));
    }

    Optional<ModelAgent> agent(String cluster) {
        return Optional.ofNullable(agents.get(cluster));
    }

    /** Returns the agents that carry out commands, by cluster. */
    Map<String, ModelAgent> working() {
        Map<String, ModelAgent> working = new TreeMap<>(agents);
        working.entrySet()
                .removeIf(
                        agent -> !agent.getValue().applies() || situation.lost().contains(agent.getKey()));
        return working;
    }

    /** Whether every copy of the newest wish serves, and no other is left. */
    boolean rests(Wish wish) {
        Decision decision = situation.decisions().get(wish.application());
        return decision != null
                && decision.generation() == wish.generation()
                && decision.copies().stream()
                        .allMatch(copy -> copy.generation() == wish.generation()
                                && agent(copy.cluster())
                                        .filter(agent ->
                                                agent.serves(wish.application().component(copy.component()), copy))
                                        .isPresent());
    }

    /** Gives the lead a sheet, and before the first one the wish: the lead does not plan an application without it. */
    void read(ScoreSheet sheet) {
        Wish wish = situation.wishes().get(sheet.application());
        if (wish != null && planned.add(sheet.application())) {
            give(new Input.WishRead(0, wish));
        }
        give(new Input.SheetRead(sheet));
    }

    /** Repeats the measured distances, which the lead would otherwise forget. */
    void measure() {
        agents.forEach((name, agent) -> report(name, agent.measurements()));
    }

    void report(String cluster, List<Report> reports) {
        reports.forEach(report -> give(new Input.ReportRead(cluster, report)));
    }

    /** Handles an input. Appended decisions are read back at once. */
    void give(Input input) {
        List<Effect> own = core.handle(new Arrival(nanos, start.plus(elapsed())), input);
        effects.addAll(own);
        for (Effect effect : own) {
            if (effect instanceof Effect.Append append) {
                long offset = core.fold().nextOffset();
                give(new Input.AppendAcked(append.decision().stamp(), offset));
                give(new Input.DecisionRead(offset, append.decision()));
            } else if (effect instanceof Effect.ReadReports read) {
                give(new Input.ReportsReadTo(read.cluster(), read.askedNanos()));
            }
        }
    }

    /** Lets the lead decide, and returns all that it has asked for since the last call. */
    List<Effect> decide() {
        give(new Input.Drained());
        List<Effect> taken = List.copyOf(effects);
        effects.clear();
        return taken;
    }

    /** Returns the time since the start of the dry run. */
    Duration elapsed() {
        return startNanos == 0 ? Duration.ZERO : Duration.ofNanos(nanos - startNanos);
    }

    /** Returns how long it is until a time of the lead's clock. */
    Duration until(long time) {
        return Duration.ofNanos(time - nanos);
    }

    void pass(Duration time) {
        nanos += time.toNanos();
    }

    /** Whether so many clusters were lost at once that the lead waited for an operator. */
    boolean hadMassFailure() {
        return massFailure;
    }

    Map<AppKey, Decision> decisions() {
        return core.fold().decisions();
    }
}
