package io.qonnect.client.changes.dryrun.simulation;

import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.decision.MeasuredTraffic;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadCore;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.planner.lead.LeadEffect;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.leadership.TermTimeouts;
import io.qonnect.planner.liveness.LivenessChange;
import io.qonnect.planner.liveness.LivenessTimeouts;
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
 * A {@link LeadCore} with a simulated clock and decision log. The lead has the default limits, except that its liveness
 * timeouts are longer than a dry run. The clock can therefore jump from one deadline to the next without heartbeats in
 * between.
 */
final class SimulatedClockLead {
    /** How far a dry run looks ahead. */
    static final Duration HORIZON = Duration.ofDays(30);

    private static final String NAME = "rehearsal";
    private static final LeadCoreSettings DEFAULT_SETTINGS = LeadCoreSettings.defaults(NAME, NAME);

    /** The silence after which a real lead declares a cluster Lost. */
    static final Duration USUALLY_LOST_AFTER =
            Duration.ofNanos(DEFAULT_SETTINGS.liveness().lostAfter());

    private static final Duration LOST_AFTER = HORIZON.multipliedBy(5);

    /** Number of heartbeats after which a lead trusts the reports of a cluster that was Lost. */
    private static final int HEARTBEATS_UNTIL_TRUSTED = 3;

    private final LeadCore core;
    private final DryRunInput dryRunInput;
    private final Map<String, SimulatedAgent> agents = new TreeMap<>();
    private final List<LeadEffect> effects = new ArrayList<>();
    private final Set<AppKey> planned = new HashSet<>();
    private final SimulatedPods pods;
    private final Instant start;
    private final long startNanos;
    private final boolean massFailure;
    private long nanos;

    /**
     * Replays the dry run's clusters and decisions into a new {@link LeadCore}, and makes it the lead. Application
     * specs are passed in later.
     *
     * @param inForce the wishes before the change that is tried out
     */
    SimulatedClockLead(DryRunInput dryRunInput, Map<AppKey, Wish> inForce, Instant now) {
        this.dryRunInput = dryRunInput;
        this.start = now;
        pods = new SimulatedPods(dryRunInput.wishes());
        Duration never = LOST_AFTER.multipliedBy(10);
        core = new LeadCore(new LeadCoreSettings(
                dryRunInput.systemId(),
                NAME,
                DEFAULT_SETTINGS.leaseTtl(),
                TermTimeouts.of(never, never),
                LivenessTimeouts.of(
                        HORIZON.multipliedBy(4),
                        LOST_AFTER,
                        Duration.ZERO,
                        DEFAULT_SETTINGS.liveness().massShare(),
                        Duration.ZERO),
                DEFAULT_SETTINGS.copies(),
                DEFAULT_SETTINGS.movesAtOnce(),
                DEFAULT_SETTINGS.trim(),
                /* siblingDelay= */ Duration.ZERO));
        dryRunInput.clusters().forEach((name, cluster) -> read(cluster, now));
        // assume that clusters which are already silent were lost one by one, or that an operator will confirm their
        // loss
        awaitLoss(Set.of());
        feed(new LeadInput.ResumeRequested(null, null, null));
        awaitLoss(dryRunInput.lost());
        startNanos = nanos;
        readDecisions();
        readBaselines(inForce);
        lead();
        massFailure = effects.stream()
                .anyMatch(effect -> effect instanceof LeadEffect.EmitEvent emit
                        && emit.event().reason().equals(LivenessChange.Kind.MassFailure.name()));
        feed(new LeadInput.ResumeRequested(null, null, null));
        effects.clear();
    }

    private void read(ClusterRecords cluster, Instant now) {
        String name = cluster.name();
        Optional.ofNullable(cluster.registration()).ifPresent(one -> feed(new LeadInput.RegistrationRead(name, one)));
        Optional.ofNullable(cluster.profile()).ifPresent(profile -> feed(new LeadInput.ProfileRead(profile)));
        SimulatedAgent agent = new SimulatedAgent(cluster, now, pods);
        agents.put(name, agent);
        report(name, agent.all());
    }

    /**
     * Advances the clock until silent clusters are Lost, in steps short enough that the lead does not detect a process
     * pause.
     */
    private void awaitLoss(Set<String> silent) {
        for (int step = 0; step < 3; step++) {
            nanos += LOST_AFTER.toNanos() * 2 / 5;
            agents.forEach((name, agent) ->
                    report(name, agent.isReporting() && !silent.contains(name) ? agent.heartbeatReports() : List.of()));
            feed(new LeadInput.EndOfBatch());
        }
    }

    /**
     * Replays the newest decision of each application into the simulated lead. The decisions are renumbered as
     * consecutive records of one previous lead, because the decision log must have no gaps.
     */
    private void readDecisions() {
        long epoch = dryRunInput.epoch() + 1;
        String term = "earlier";
        feed(LeadInput.DecisionRead.of(
                0, Decision.barrier(new Stamp(epoch, 0), term, dryRunInput.systemId(), start, NAME)));
        dryRunInput.decisions().forEach((key, decision) -> {
            long next = core.decisionLog().nextOffset();
            feed(LeadInput.DecisionRead.of(
                    next, withLastingTraffic(decision).refreshed(new Stamp(epoch, next), term, decision.at(), NAME)));
            decision.copies()
                    .forEach(copy -> agent(copy.cluster())
                            .ifPresent(agent -> agent.addExisting(key.component(copy.component()), copy)));
        });
        feed(new LeadInput.EndOfBatch());
        for (int heartbeat = 0; heartbeat < HEARTBEATS_UNTIL_TRUSTED; heartbeat++) {
            working().forEach((name, agent) -> report(name, agent.heartbeatReports()));
        }
        measure();
    }

    /**
     * Gives the lead a baseline for each roll-out. Dry runs do not read the topic {@code baselines}, so the wish in force
     * stands in for the baseline. The two differ only while a roll-out goes on or has stalled.
     */
    private void readBaselines(Map<AppKey, Wish> inForce) {
        dryRunInput.decisions().forEach((key, decision) -> {
            Long generation = decision.baseline();
            Wish wish = inForce.get(key);
            if (generation != null && wish != null && !wish.deleted()) {
                feed(new LeadInput.BaselineRead(
                        key,
                        Wish.builder(key, generation, wish.hash())
                                .spec(wish.spec())
                                .build()));
            }
        });
    }

    /** Returns a decision whose measured traffic outlasts the dry run, in which no source renews it. */
    private static Decision withLastingTraffic(Decision decision) {
        return new DecisionBuilder()
                .from(decision)
                .traffic(decision.traffic().stream()
                        .map(one -> new MeasuredTraffic(
                                one.component(),
                                one.target(),
                                one.direction(),
                                one.bytesPerSecond(),
                                one.peak(),
                                LOST_AFTER.toSeconds()))
                        .toList())
                .build();
    }

    private void lead() {
        feed(new LeadInput.TermGranted(core.decisionLog().epoch() + 1, NAME));
        feed(new LeadInput.LeaseRenewed(Long.MAX_VALUE));
        feed(new LeadInput.SharedCaughtUp());
        feed(new LeadInput.PartitionCaughtUp(0));
        agents.keySet().forEach(cluster -> feed(new LeadInput.ReportsCaughtUp(cluster)));
    }

    Optional<SimulatedAgent> agent(String cluster) {
        return Optional.ofNullable(agents.get(cluster));
    }

    /** Returns the agents that carry out commands, by cluster. */
    Map<String, SimulatedAgent> working() {
        Map<String, SimulatedAgent> working = new TreeMap<>(agents);
        working.entrySet()
                .removeIf(agent ->
                        !agent.getValue().applies() || dryRunInput.lost().contains(agent.getKey()));
        return working;
    }

    /** Whether every copy of the newest wish serves, no old copy is left, and no data is about to move. */
    boolean isSettled(Wish wish) {
        Decision decision = dryRunInput.decisions().get(wish.application());
        return decision != null
                && decision.generation() == wish.generation()
                && decision.data().values().stream()
                        .allMatch(data ->
                                data.transfer() == null && data.failures().isEmpty())
                && decision.copies().stream()
                        .allMatch(copy -> copy.generation() == wish.generation()
                                && agent(copy.cluster())
                                        .filter(agent ->
                                                agent.serves(wish.application().component(copy.component()), copy))
                                        .isPresent());
    }

    /**
     * Passes a score sheet to the lead. Before an application's first sheet, the spec is passed too, because the lead
     * plans no application without a spec.
     */
    void read(ScoreSheet sheet) {
        Wish wish = dryRunInput.wishes().get(sheet.application());
        if (wish != null && planned.add(sheet.application())) {
            feed(new LeadInput.WishRead(0, wish));
        }
        feed(new LeadInput.SheetRead(sheet));
    }

    /** Reports the measured round-trip times again, so that the measurements do not expire in the lead. */
    void measure() {
        agents.forEach((name, agent) -> report(name, agent.measurements()));
    }

    void report(String cluster, List<Report> reports) {
        reports.forEach(report -> feed(LeadInput.ReportRead.fresh(cluster, report)));
    }

    /**
     * Passes an input to {@link LeadCore} and answers in place of Kafka. Decisions and baselines are read back at once, and requests to read a cluster's reports complete at once.
     */
    void feed(LeadInput input) {
        if (input instanceof LeadInput.WishRead read) {
            pods.onWish(read.wish());
        }
        List<LeadEffect> own = core.handle(InputArrival.untraced(nanos, start.plus(elapsed())), input);
        effects.addAll(own);
        for (LeadEffect effect : own) {
            if (effect instanceof LeadEffect.Append append) {
                long offset = core.decisionLog().nextOffset();
                feed(new LeadInput.AppendAcked(append.decision().stamp(), offset));
                feed(LeadInput.DecisionRead.of(offset, append.decision()));
            } else if (effect instanceof LeadEffect.WriteBaseline write) {
                feed(new LeadInput.BaselineRead(write.application(), write.baseline()));
            } else if (effect instanceof LeadEffect.ReadReports read) {
                feed(new LeadInput.ReportsReadTo(read.cluster(), read.askedNanos()));
            }
        }
    }

    /** Lets the lead decide, and returns all effects that it has produced since the last call. */
    List<LeadEffect> decide() {
        feed(new LeadInput.EndOfBatch());
        List<LeadEffect> taken = List.copyOf(effects);
        effects.clear();
        return taken;
    }

    /** Returns the time since the start of the dry run. */
    Duration elapsed() {
        return startNanos == 0 ? Duration.ZERO : Duration.ofNanos(nanos - startNanos);
    }

    /** Returns the duration from now until the given time on the lead's clock. */
    Duration until(long time) {
        return Duration.ofNanos(time - nanos);
    }

    void advanceClock(Duration time) {
        nanos += time.toNanos();
    }

    /** Whether so many clusters were lost at once that the lead waited for an operator. */
    boolean hadMassFailure() {
        return massFailure;
    }

    Map<AppKey, Decision> decisions() {
        return core.decisionLog().decisions();
    }
}
