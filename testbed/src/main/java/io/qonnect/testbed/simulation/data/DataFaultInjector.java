package io.qonnect.testbed.simulation.data;

import io.qonnect.kb.data.DataStatus;
import io.qonnect.kb.data.Transfer;
import io.qonnect.kb.decision.Decision;
import io.qonnect.testbed.sim.store.Store;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Aims faults at the steps of moves, and counts which fault has met which step. */
final class DataFaultInjector {
    /** The kinds of faults. */
    enum Fault {
        Lead,
        EarlierLead,
        SourceAgent,
        DestinationAgent,
        SourceLost,
        DestinationLost,
        Job,
        Store,
        FullDisk,
        EmptyKafka
    }

    private static final String CLEAN_UP = "CleanUp";
    private static final List<String> STEPS = List.of("Seed", "Prefill", "Save", "Restore", "Start", CLEAN_UP);

    /** All pairs of a fault and a step, by the names of their counters. */
    static final List<String> PAIRS = Arrays.stream(Fault.values())
            .flatMap(fault -> STEPS.stream().map(step -> pair(fault, step)))
            .toList();

    private final SimFederation federation;
    private final SimWorld world;
    private final double rate;

    /** In some runs, the last step before the commit fails again and again. */
    private final boolean failsRestores;

    private record Target(String step, String source, String destination) {}

    DataFaultInjector(SimFederation federation) {
        this.federation = federation;
        this.world = federation.world;
        this.rate = world.dice.oneOf(List.of(0.01, 0.04, 0.08));
        this.failsRestores = world.dice.chance(0.05);
    }

    private static String pair(Fault fault, String step) {
        return "fault " + fault + " at " + step;
    }

    void act() {
        for (Target target : targets()) {
            // the first two steps are repeated, and so last longer than the others
            boolean early = STEPS.indexOf(target.step()) < 2;
            if (failsRestores && target.step().equals("Restore")) {
                inject(Fault.Job, target);
            } else if (world.hasManyEarlierLeads && federation.hasPresentLead() && world.dice.chance(0.1)) {
                inject(Fault.EarlierLead, target);
            } else if (world.dice.chance(early ? rate / 2 : rate * 2)) {
                inject(world.dice.oneOf(List.of(Fault.values())), target);
            }
        }
        if (world.dice.chance(rate / 4)) {
            String cluster = world.dice.oneOf(federation.clusters).name;
            inject(world.dice.oneOf(List.of(Fault.values())), new Target("any time", cluster, cluster));
        }
    }

    private List<Target> targets() {
        List<Target> targets = new ArrayList<>();
        for (SimApplication application : federation.applications) {
            federation
                    .decision(application)
                    .ifPresent(decision -> decision.data()
                            .forEach((component, status) ->
                                    target(decision, component, status).ifPresent(targets::add)));
        }
        return targets;
    }

    private static Optional<Target> target(Decision decision, String component, DataStatus status) {
        Transfer move = status.transfer();
        if (move != null) {
            return Optional.of(new Target(move.step().name(), move.source(), move.destination()));
        }
        return decision.copiesOf(component).stream()
                .filter(copy -> copy.data() != null
                        && (copy.data().kind().cleansUp()
                                || !copy.data().expired().isEmpty()))
                .findFirst()
                .map(copy ->
                        new Target(CLEAN_UP, copy.cluster(), decision.homes().getOrDefault(component, copy.cluster())));
    }

    /** Whether {@code restore} would go ahead: it waits for all clusters, and refuses a stopped component that has lost the field {@code data}. */
    private boolean mayRestore() {
        return federation.clusters.stream().allMatch(one -> one.isHeard() || one.registration.forgotten())
                && federation.applications.stream()
                        .filter(application -> application.exists)
                        .allMatch(application -> application.components.values().stream()
                                .allMatch(component -> component.data() != null
                                        || application.ledger(component.name()).sites().stream()
                                                .anyMatch(site -> site.pods.canWrite())));
    }

    private void inject(Fault fault, Target target) {
        if (fault == Fault.EmptyKafka && !mayRestore()) {
            return;
        }
        int ticks = world.dice.oneOf(List.of(1, 2, 5, 15, 30));
        int until = world.tick + ticks;
        SimDataMember source = federation.cluster(target.source());
        SimDataMember destination = federation.cluster(target.destination());
        world.note(pair(fault, target.step()), target + " for " + ticks * SimWorld.TICK.toSeconds() + " s");
        switch (fault) {
            case Lead -> federation.killLead(ticks / 2, false);
            case EarlierLead -> federation.killLead(0, true);
            case SourceAgent -> source.killAgent(ticks);
            case DestinationAgent -> destination.killAgent(ticks);
            case SourceLost -> source.cutOffUntil = until;
            case DestinationLost -> destination.cutOffUntil = until;
            case Job ->
                List.of(source, destination).forEach(cluster -> cluster.conditions.jobsKilledUntil = world.tick + 2);
            case Store -> world.storeDownUntil = until;
            case FullDisk -> world.dice.oneOf(List.of(source, destination)).conditions.diskFullUntil = until;
            case EmptyKafka -> federation.restore();
        }
    }
}
