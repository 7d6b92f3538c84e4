package io.qonnect.testbed.simulation.data;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Pause;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import io.qonnect.testbed.simulation.controlplane.StoredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The clusters and applications of a run, with the production leads and Streams that place them. */
final class SimFederation implements ModelledControlPlane.Listener {
    static final String MOVED = "a move ended well";
    static final String MOVED_FOR_GAIN = "a move for a gain began";
    static final String MOVE_FAILED = "a move failed";
    static final String WENT_BACK = "data went back from a destination that could not start its pods";
    static final String LEFT_EMPTY_HOME = "a component left a home without data";
    static final String GAVE_UP = "moves were given up";

    final SimWorld world;
    final List<SimDataMember> clusters;
    final List<SimApplication> applications = new ArrayList<>();

    /** The tick of the newest decision about an application. */
    int decidedAt;

    /** Whether the log has lost what it knew of data, through a restore, a deletion, or a version without {@code data}. */
    boolean hasForgottenStays;

    private final Map<AppKey, Decision> decisions = new TreeMap<>();
    private ModelledControlPlane plane;
    private long epoch = 1;

    /** The tick in which the next lead takes over; 0 = there is a lead. */
    private int nextLeadAt;

    private boolean nextLeadIsEarlier;
    private int earlierLeadUntil;
    private boolean losesCommands;

    SimFederation(SimWorld world) {
        this.world = world;
        clusters = List.of(
                new SimDataMember(world, "a", Tier.cloud),
                new SimDataMember(world, "b", Tier.cloud),
                new SimDataMember(world, "c", Tier.fog),
                new SimDataMember(world, "d", Tier.fog));
        for (String name : world.dice.chance(0.3) ? List.of("blog", "shop") : List.of("shop")) {
            applications.add(new SimApplication(world, name, clusters));
        }
        plane = newPlane();
    }

    private ModelledControlPlane newPlane() {
        return new ModelledControlPlane(world.now(), SimWorld.TICK, new StoredState(), this);
    }

    /** Starts leads and Streams on an empty Kafka, and waits until the agents have reported, as {@code restore} does. */
    void start() {
        plane.keepRecords();
        for (SimDataMember cluster : clusters) {
            cluster.reportEverythingAgain();
            plane.register(cluster.registration);
        }
        plane.elect(++epoch);
        boolean calm = world.calm;
        world.calm = true;
        tick();
        tick();
        world.calm = calm;
    }

    /** Replaces Kafka with an empty one, and publishes the applications again. Every cluster must be heard. */
    void restore() {
        plane = newPlane();
        decisions.clear();
        hasForgottenStays = true;
        nextLeadAt = 0;
        earlierLeadUntil = 0;
        start();
        applications.stream().filter(application -> application.exists).forEach(this::publish);
    }

    SimDataMember cluster(String name) {
        return clusters.stream()
                .filter(one -> one.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    Optional<Decision> decision(SimApplication application) {
        return Optional.ofNullable(decisions.get(application.key));
    }

    void publish(SimApplication application) {
        hasForgottenStays |= application.components.values().stream().anyMatch(component -> component.data() == null);
        plane.publish(application.key, application.document());
    }

    void delete(SimApplication application) {
        hasForgottenStays = true;
        plane.delete(application.key);
    }

    void register(SimDataMember cluster, ClusterRegistration registration) {
        cluster.registration = registration;
        plane.register(registration);
    }

    void resume(SimApplication application) {
        decision(application)
                .ifPresent(seen ->
                        plane.lead().handle(new LeadInput.ResumeRequested(application.key, seen.stamp(), null)));
    }

    void pause(SimApplication application, boolean paused) {
        decision(application)
                .ifPresent(seen -> plane.lead()
                        .handle(new LeadInput.PauseRequested(
                                application.key, seen.stamp(), paused ? new Pause(world.now(), null) : null)));
    }

    /** Kills the lead, which may get no further than to write its last decisions. */
    void killLead(int ticks, boolean earlierRelease) {
        losesCommands = nextLeadAt == 0 && world.dice.chance(0.5);
        nextLeadAt = world.tick + 1 + ticks;
        nextLeadIsEarlier = earlierRelease;
    }

    /** Whether a lead of the present release decides. */
    boolean hasPresentLead() {
        return nextLeadAt == 0 && earlierLeadUntil == 0;
    }

    void tick() {
        clusters.forEach(cluster -> cluster.advance(plane));
        applications.forEach(application -> application.ledgers.values().forEach(WriteLedger::check));
        if (nextLeadAt != 0 ? world.tick >= nextLeadAt : earlierLeadUntil != 0 && world.tick >= earlierLeadUntil) {
            replaceLead(nextLeadAt != 0 && nextLeadIsEarlier);
        }
        if (nextLeadAt == 0 || losesCommands) {
            plane.settle();
            losesCommands = false;
        }
        world.tick++;
        plane.advance();
    }

    private void replaceLead(boolean earlier) {
        world.log(earlier ? "a lead of an earlier release takes over" : "a new lead takes over");
        nextLeadAt = 0;
        losesCommands = false;
        earlierLeadUntil = earlier ? world.tick + world.dice.oneOf(List.of(3, 8, 30)) : 0;
        plane.replaceLead(++epoch, earlier ? EarlierLeadView::of : UnaryOperator.identity());
    }

    @Override
    public void commandRecord(String cluster, byte[] value) {
        if (!losesCommands) {
            Command command = Json.tryRead(value, Command.class).orElseThrow();
            Objects.requireNonNull(cluster(cluster).components.get(command.component()))
                    .append(command);
        }
    }

    @Override
    public void written(Object record) {
        if (record instanceof Decision decision && decision.application() != null) {
            Decision before = decisions.put(decision.application(), decision);
            decidedAt = decision.kind().isChange() ? world.tick : decidedAt;
            world.log(DecisionDescriber.describe(decision));
            decision.data()
                    .forEach((component, status) -> countMoves(
                            before == null ? DataStatus.NONE : before.data().getOrDefault(component, DataStatus.NONE),
                            status));
        }
    }

    private void countMoves(DataStatus before, DataStatus now) {
        Transfer move = now.transfer();
        if (before.transfer() == null && move != null && move.forGain()) {
            world.count(MOVED_FOR_GAIN);
        }
        if (move != null && move.step() == Transfer.Step.Save && !move.goesBack()) {
            InvariantViolation.unless(
                    !cluster(move.destination()).conditions.hasLackedSecretSince(move.startedAt()),
                    Invariant.Liveness,
                    "a component is stopped for %s, which lacks its Secret",
                    move.destination());
        }
        if (before.neverServed() && before.stay() > 0 && now.stay() == 0) {
            world.count(LEFT_EMPTY_HOME);
        }
        if (before.transfer() != null
                && before.transfer().goesBack()
                && before.transfer().hasCommitted()
                && move == null) {
            world.count(WENT_BACK);
        } else if (now.lastMove() != null
                && before.transfer() != null
                && before.transfer().hasCommitted()
                && move == null) {
            world.count(MOVED);
        }
        if (now.failures().size() > before.failures().size()) {
            world.count(now.hasGivenUp() ? GAVE_UP : MOVE_FAILED);
        }
    }

    @Override
    public void event(String reason, String message) {
        if (reason.equals(EventReasons.SPEC_REFUSED)) {
            throw new IllegalStateException("a document of the simulation was refused: " + message);
        }
        InvariantViolation.unless(
                !reason.equals(EventReasons.DECISIONS_DO_NOT_REST), Invariant.Liveness, "%s", message);
    }
}
