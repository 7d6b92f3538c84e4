package io.qonnect.testbed.simulation.central;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadCore;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.planner.lead.LeadEffect;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.leadership.LeadershipStateMachine;
import io.qonnect.planner.liveness.ClusterState;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.planner.output.NetworkingOutputRecord;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.invariants.LeadRules;
import io.qonnect.testbed.simulation.invariants.ServiceReachabilityRules;
import io.qonnect.testbed.simulation.invariants.ShadowLead;
import io.qonnect.testbed.simulation.invariants.SilentClusterRules;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.model.SimSettings;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One lead replica, which runs the production classes on simulated I/O. The replica may be paused and killed at any
 * time.
 */
public final class SimLead {
    private static final int BATCH = 40;

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final SimDecisionLog decisionLog;
    private final Predicate<String> joinsLate;
    public final String name;
    private final LeadCoreSettings settings;
    private final SplittableRandom random;
    private final SimLease lease;
    private final SimDecisionProducer producer;
    private final SimLeadOutputSender output;
    private LeadCore core;

    private SilentClusterRules silence;
    private ServiceReachabilityRules calls;

    private SilentClusterRules silence() {
        SilentClusterRules rules = new SilentClusterRules(name, settings, world.clusterNames());
        world.clusterNames().forEach(cluster -> rules.setRegistered(cluster, !joinsLate.test(cluster)));
        rules.setSiteTest(this::hasOnlySites);
        return rules;
    }

    private boolean hasOnlySites(String cluster) {
        List<Copy> copies = core.decisionLog().decisions().values().stream()
                .flatMap(decision -> decision.copies().stream())
                .filter(copy -> copy.cluster().equals(cluster))
                .toList();
        return !copies.isEmpty() && copies.stream().allMatch(copy -> copy.slot().isSite());
    }

    private @Nullable ShadowLead shadow;
    private boolean inTopicRead;
    private final Map<String, Integer> positions = new HashMap<>();

    /** End offset of each topic when the replica last started. */
    private final Map<String, Integer> ends = new HashMap<>();

    private final SimOffsetCatchUp catchUp;

    private long pausedUntil;
    private int incarnation;
    private String term = "";
    private long epoch;

    /** Whether the decision logic has received an input since it last made decisions. */
    private boolean hasNewInput;

    private long wakeAt;

    public SimLead(
            SimEnvironment world,
            String name,
            SimDecisionLog decisionLog,
            Predicate<String> joinsLate,
            ForeignRecordWriter foreignRecordWriter) {
        this.world = world;
        this.decisionLog = decisionLog;
        this.joinsLate = joinsLate;
        this.calls = decisionLog.checker().newCallRules();
        this.engine = world.engine;
        this.name = name;
        this.settings = SimSettings.lead(name);
        this.random = engine.random(name);
        this.lease = new SimLease(world, this, name, settings.leaseTtl());
        this.producer = new SimDecisionProducer(world, this, name, decisionLog, foreignRecordWriter);
        this.output = new SimLeadOutputSender(world, name);
        this.catchUp = new SimOffsetCatchUp(world, this);
        core = new LeadCore(settings);
        silence = silence();
        start();
    }

    private void start() {
        int ownIncarnation = ++incarnation;
        shadow = world.hasShadows ? new ShadowLead(settings) : null;
        hasNewInput = true;
        world.inputs().forEach(topic -> ends.put(topic, world.log.topic(topic).size()));
        engine.after(engine.span(name, 0, 20), name + " starts", () -> tick(ownIncarnation));
        lease.start(ownIncarnation);
    }

    public void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, engine.now() + nanos);
    }

    /** Kills the replica and restarts it with empty memory. Records that it has sent may still arrive. */
    public void kill() {
        core = new LeadCore(settings);
        silence = silence();
        positions.clear();
        catchUp.forget();
        output.forget();
        decisionLog.checker().sheets.forget(name);
        decisionLog.checker().lastCopyRules.forget(name);
        decisionLog.checker().knowledge.forget(name);
        calls = decisionLog.checker().newCallRules();
        term = "";
        producer.forget();
        start();
    }

    public boolean leads() {
        return core.phase() == LeadershipStateMachine.Phase.Leading;
    }

    /** Whether the lead would place new copies on a cluster, judging only by the cluster's heartbeats. */
    public boolean trusts(String cluster) {
        return core.state(cluster) == ClusterState.Alive;
    }

    /** Whether the lead currently receives heartbeats from a cluster. */
    public boolean receivesHeartbeats(String cluster) {
        return core.state(cluster).receivesHeartbeats();
    }

    /** Returns the number of the replica's current process; each start increments it. */
    int incarnation() {
        return incarnation;
    }

    String term() {
        return term;
    }

    /**
     * Returns the offset up to which the replica has read a topic. Returns {@link Integer#MAX_VALUE} before the replica
     * starts reading, so that the replica does not hold back compaction.
     */
    public int position(String topic) {
        return positions.getOrDefault(topic, Integer.MAX_VALUE);
    }

    boolean hasRead(String topic, int end) {
        return positions.getOrDefault(topic, 0) >= end;
    }

    /** Runs an action now, or when the replica's pause ends. The action is dropped if the replica is killed first. */
    void runWhenAwake(int ownIncarnation, Runnable body) {
        if (ownIncarnation != incarnation) {
            return;
        }
        if (engine.now() < pausedUntil) {
            engine.after(pausedUntil - engine.now(), name + " resumes", () -> runWhenAwake(ownIncarnation, body));
        } else {
            body.run();
        }
    }

    private void tick(int ownIncarnation) {
        runWhenAwake(ownIncarnation, () -> {
            for (String topic : world.inputs()) {
                if (isBehind(topic) && random.nextInt(5) > 0) {
                    read(topic);
                }
                if (ownIncarnation != incarnation) {
                    return;
                }
            }
            catchUp.check();
            if (hasNewInput || engine.now() >= wakeAt) {
                hasNewInput = false;
                silence.onTick(engine.now(), leads());
                handle(new LeadInput.EndOfBatch());
            }
            output.sendPending(core.maySend(engine.now()), this::checkSend, this::checkLinks);
            engine.after(engine.span(name, 1, 25), name + " tick", () -> tick(ownIncarnation));
        });
    }

    private boolean isBehind(String topic) {
        Integer position = positions.get(topic);
        return position == null || position < world.log.topic(topic).size();
    }

    private void read(String topic) {
        List<SimKafkaTopics.@Nullable Entry> log = world.log.topic(topic);
        int start = world.log.start(topic);
        int from = positions.getOrDefault(topic, start);
        if (from < start) {
            world.count("trimmed under a reader");
            kill();
            return;
        }
        if (topic.equals(SimKafkaTopics.DECISIONS) && !positions.containsKey(topic)) {
            producer.begin(decisionLog.checker().effectiveBefore(start));
        }
        positions.put(topic, from);
        if (shadow != null) {
            shadow.topic();
        }
        inTopicRead = true;
        int max = 1 + random.nextInt(BATCH);
        for (int offset = from; offset < log.size() && max > 0; offset++) {
            SimKafkaTopics.Entry entry = log.get(offset);
            positions.put(topic, offset + 1);
            if (entry != null) {
                record(topic, offset, entry);
                max--;
            }
        }
        inTopicRead = false;
    }

    private void record(String topic, int offset, SimKafkaTopics.Entry entry) {
        Object value = entry.value();
        if (output.tail(topic, entry.key(), value)) {
            return;
        }
        if (topic.equals(SimKafkaTopics.BASELINES)) {
            handle(new LeadInput.BaselineRead(AppKey.parse(entry.key()), (Wish) value));
            output.baseline(AppKey.parse(entry.key()), (Wish) value);
        } else if (value instanceof Wish wish) {
            handle(new LeadInput.WishRead(0, wish));
            output.wish(wish);
        } else if (value instanceof ClusterRegistration registration) {
            silence.setRegistered(registration.name(), true);
            decisionLog.checker().labels.read(name, registration);
            handle(new LeadInput.RegistrationRead(registration.name(), registration));
        } else if (value instanceof ClusterProfile profile) {
            decisionLog.checker().labels.read(name, profile);
            handle(new LeadInput.ProfileRead(profile));
        } else if (value instanceof ScoreSheet sheet) {
            decisionLog.checker().sheets.read(name, sheet);
            handle(new LeadInput.SheetRead(sheet));
        } else if (value instanceof Report report) {
            boolean old = offset < ends.getOrDefault(topic, 0);
            String cluster = topic.substring("reports.".length());
            decisionLog.checker().lastCopyRules.read(name, cluster, report.component());
            decisionLog.checker().knowledge.read(name, cluster, report);
            calls.onReport(cluster, report.links());
            silence.onReport(cluster, report, old, engine.now());
            handle(new LeadInput.ReportRead(cluster, report, old, null));
        } else if (value instanceof OperatorOrder order) {
            handle(input(order));
        } else if (value instanceof Decision decision) {
            decision(offset, decision);
        }
    }

    private void decision(int offset, Decision decision) {
        Stamp before = core.decisionLog().last();
        handle(LeadInput.DecisionRead.of(offset, decision));
        if (!core.decisionLog().last().equals(before) && decision.application() != null) {
            producer.effective(decision);
            output.decision(decision);
        }
        LeadRules.checkAfterRead(decision, decisionLog.checker().verdict(offset), epoch, term);
    }

    void handle(LeadInput input) {
        output.input(input);
        hasNewInput |= !(input instanceof LeadInput.EndOfBatch);
        InputArrival arrival = InputArrival.untraced(engine.now(), Instant.EPOCH.plusNanos(engine.now()));
        List<LeadEffect> effects = core.handle(arrival, input);
        if (shadow != null && inTopicRead) {
            shadow.read(arrival, input);
        } else if (shadow != null) {
            same(ShadowLead.decisions(effects), shadow.handle(arrival, input));
        }
        effects.forEach(this::applyEffect);
    }

    private void same(List<Decision> own, List<Decision> shadowed) {
        InvariantViolation.unless(
                own.equals(shadowed),
                Invariant.S9,
                "%s decides %s; had it read the same in another order, it would have decided %s",
                name,
                own,
                shadowed);
    }

    private void applyEffect(LeadEffect effect) {
        switch (effect) {
            case LeadEffect.Append append -> {
                Decision decision = append.decision();
                decisionLog.checker().leads.checkAppend(decision);
                if (decision.application() != null) {
                    decisionLog.checker().sheets.checkDecision(decision);
                    Optional<Decision> before = decisionLog.checker().before(decision, core.decisionLog());
                    before.ifPresent(
                            last -> decisionLog.checker().knowledge.decided(last, decision, this::receivesHeartbeats));
                    decisionLog.checker().lastCopyRules.checkDecision(before, decision);
                    if (before.isEmpty()) {
                        AppKey app = decision.application();
                        decisionLog
                                .checker()
                                .sheets
                                .onFirstDecision(
                                        decision,
                                        copy -> decisionLog
                                                .checker()
                                                .lastCopyRules
                                                .isReported(name, app.component(copy.component()), copy.cluster()));
                    }
                    silence.checkDecision(before, decision, engine.now());
                    decisionLog.checker().checkSpread(before, decision, this::receivesHeartbeats);
                    before.ifPresent(last -> calls.checkDecision(last, decision, this::receivesHeartbeats));
                    decisionLog
                            .checker()
                            .cronJobRules
                            .onDecision(
                                    before,
                                    decision,
                                    cluster -> core.state(cluster).reachable());
                    decisionLog
                            .checker()
                            .leads
                            .checkDecision(decision, lease.heldLease(), core.decisionLog(), catchUp.topics());
                } else {
                    LeadRules.checkTermStart(decision, core.decisionLog());
                }
                producer.append(decision);
            }
            case LeadEffect.EndTerm end -> endTerm(end);
            case LeadEffect.Trim trim -> trim((int) trim.before());
            case LeadEffect.RequestRescore rescoreRequest ->
                world.log.append(
                        SimKafkaTopics.RESCORE,
                        rescoreRequest.rescore().application().toString(),
                        rescoreRequest.rescore());
            case LeadEffect.WriteBaseline write -> output.write(write);
            case LeadEffect.ReadReports read ->
                catchUp.requestCatchUp(new LeadInput.ReportsReadTo(read.cluster(), read.askedNanos()));
            case LeadEffect.EmitEvent emit -> {
                world.observer.emitted(emit.event());
                emit(emit.event());
                silence.onEvent(emit.event(), engine.now());
            }
            case LeadEffect.WakeAt wake -> wakeAt = wake.nanos();
        }
    }

    /** Begins a leadership term after the replica has won the election in etcd. */
    void granted(long termEpoch, String termId) {
        term = termId;
        epoch = termEpoch;
        catchUp.forget();
        producer.open();
        handle(new LeadInput.TermGranted(termEpoch, termId));
    }

    /**
     * Tells the lead that Kafka has acknowledged one of its decision records. If it is the first record of the
     * leadership term, also notes the end offsets of all input topics. The lead must read up to them before it decides.
     */
    void acked(Decision decision, int offset) {
        handle(new LeadInput.AppendAcked(decision.stamp(), offset));
        if (decision.seq() == 0) {
            catchUp.begin();
            hasNewInput = true;
        }
    }

    void requestLogOffsets() {
        int end = world.log.topic(SimKafkaTopics.DECISIONS).size();
        handle(new LeadInput.LogStart(world.log.start(SimKafkaTopics.DECISIONS)));
        handle(new LeadInput.LogEnd(end, core.decisionLog().nextOffset()));
    }

    /**
     * Trims the decision log, possibly after a delay. A delayed trim takes effect even if another replica has become
     * the leader. The response may be lost.
     */
    private void trim(int before) {
        int ownIncarnation = incarnation;
        long delay = engine.chance("trim", 0.5) ? engine.span("trim", 1, 3_000) : DiscreteEventEngine.MS;
        boolean fails = world.injects("trim", Fault.TrimUnknown);
        engine.after(delay, "trim by " + name, () -> {
            if (!fails || engine.chance("trim", 0.5)) {
                decisionLog.trim(before);
            }
            LeadInput answer = fails
                    ? new LeadInput.TrimFailed("unknown outcome")
                    : new LeadInput.LogStart(world.log.start(SimKafkaTopics.DECISIONS));
            runWhenAwake(ownIncarnation, () -> handle(answer));
        });
    }

    private void endTerm(LeadEffect.EndTerm end) {
        world.count("term ended: " + end.reason());
        engine.trace(() -> name + " ends its term: " + end.reason());
        term = "";
        catchUp.forget();
        producer.close();
        lease.giveUp(end.backOffNanos());
    }

    /**
     * Checks that this replica is still entitled to send a record, and that a command does not replace a newer one.
     *
     * @param tail epoch and sequence number of the last command with the same key that the replica has read
     */
    private void checkSend(ComponentOutputRecord outgoing, Stamp tail) {
        decisionLog.checker().leads.checkSend(outgoing, term, lease.heldLease(), core.decisionLog(), tail);
    }

    /** Checks that the routes about to be sent to a cluster do not drop the only endpoints of a Service. */
    private void checkLinks(NetworkingOutputRecord links) {
        calls.checkLinks(links, core.decisionLog()::decision);
    }

    private void emit(Event event) {
        world.count("event " + event.reason());
        engine.recordEvent(event.reason());
        engine.trace(() -> name + " says " + event.reason() + ": " + event.message());
        InvariantViolation.unless(
                !event.reason().equals(EventReasons.DECISIONS_DO_NOT_REST), Invariant.Liveness, "%s", event.message());
        InvariantViolation.unless(
                !event.reason().equals(EventReasons.LOG_CUT),
                Invariant.S2,
                "only leads trim here, and %s",
                event.message());
    }

    /** Returns the input that a lead makes of an order. */
    private static LeadInput input(OperatorOrder order) {
        if (order.kind() == OperatorOrder.Kind.Resume) {
            return new LeadInput.ResumeRequested(order.application(), order.seen(), null);
        }
        return new LeadInput.PauseRequested(
                Objects.requireNonNull(order.application()),
                Objects.requireNonNull(order.seen()),
                order.kind() == OperatorOrder.Kind.Pause ? new Pause(order.at(), null) : null);
    }
}
