package io.qonnect.testbed.simulation.load;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import io.qonnect.testbed.simulation.controlplane.StoredState;
import io.qonnect.testbed.simulation.truth.Scenario;
import io.qonnect.testbed.simulation.truth.TrueCluster;
import io.qonnect.testbed.simulation.truth.TrueComponent;
import io.qonnect.testbed.simulation.truth.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Runs a {@link Scenario} tick by tick: the true {@link World}, its agents and sources, and QONNECT's control plane. */
final class LoadedFederation implements ModelledControlPlane.Listener {
    static final Instant START = Instant.parse("2026-05-04T00:00:00Z");

    /** How long pods take to start or stop. With longer ticks, agents carry out a command within its tick. */
    private static final int START_SECONDS = 10;

    final World world;
    final ModelledControlPlane plane;

    private final Scenario scenario;
    private final Map<String, LoadAgent> agents = new TreeMap<>();
    private final List<LoadSources> sources = new ArrayList<>();
    private final Map<ComponentKey, Set<String>> placed = new TreeMap<>();
    private final List<Move> newMoves = new ArrayList<>();
    private final List<String> trace = new ArrayList<>();

    /** The decision to start a component in a further cluster. */
    record Move(TrueComponent component, String from, String to) {}

    LoadedFederation(Scenario scenario) {
        this.scenario = scenario;
        world = new World(scenario);
        plane = new ModelledControlPlane(START, Duration.ofSeconds(scenario.tickSeconds()), new StoredState(), this);
        for (TrueCluster cluster : scenario.clusters()) {
            agents.put(cluster.name(), new LoadAgent(cluster, world, plane));
            sources.add(new LoadSources(cluster, world, plane));
        }
    }

    /** Runs to the end of the scenario. After each tick, {@code observer} gets the moves that were decided in it. */
    void run(Consumer<List<Move>> observer) {
        scenario.clusters().forEach(cluster -> plane.register(DocumentFactory.registration(cluster)));
        plane.elect(1);
        for (long second = 0; second < scenario.seconds(); second += scenario.tickSeconds()) {
            world.advanceTo(second);
            operate(second);
            agents.values().forEach(LoadAgent::work);
            sources.forEach(LoadSources::publish);
            plane.settle();
            while (scenario.tickSeconds() > START_SECONDS
                    && agents.values().stream().anyMatch(LoadAgent::hasNewCommand)) {
                agents.values().stream().filter(LoadAgent::hasNewCommand).forEach(LoadAgent::work);
                plane.settle();
            }
            observer.accept(List.copyOf(newMoves));
            newMoves.clear();
            plane.advance();
        }
        plane.settle();
    }

    /** Does what users and operators do at the given time. */
    private void operate(long second) {
        if (second == scenario.tickSeconds()) {
            scenario.applications()
                    .forEach(application -> plane.publish(
                            new AppKey(application.name(), application.name()),
                            DocumentFactory.application(application)));
        }
        if (second == scenario.restartSecond()) {
            event("Restart", "Streams starts again");
            plane.restartStreams();
        }
        for (TrueCluster cluster : scenario.clusters()) {
            boolean drained = scenario.isDrained(cluster.name(), second);
            if (drained != scenario.isDrained(cluster.name(), second - scenario.tickSeconds())) {
                ClusterRegistration open = DocumentFactory.registration(cluster);
                plane.register(drained ? open.asDraining() : open);
            }
        }
    }

    /** Returns the events of the run so far, with their times. */
    List<String> trace() {
        return Collections.unmodifiableList(trace);
    }

    @Override
    public void command(ComponentKey component, Copy copy) {
        Objects.requireNonNull(agents.get(copy.cluster())).onCommand(component, copy);
    }

    @Override
    public void placement(Placement placement) {
        Set<String> now = placement.copies().stream()
                .filter(copy -> copy.state().runs())
                .map(Placement.PlacedCopy::cluster)
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> before = Objects.requireNonNullElse(placed.put(placement.component(), now), Set.of());
        Optional<String> from = placement.copies().stream()
                .filter(copy -> copy.state() == CopyState.Serving || copy.state() == CopyState.Stranded)
                .map(Placement.PlacedCopy::cluster)
                .filter(before::contains)
                .findFirst();
        from.ifPresent(old -> now.stream()
                .filter(cluster -> !before.contains(cluster))
                .forEach(cluster -> newMoves.add(
                        new Move(world.component(placement.component().toString()), old, cluster))));
    }

    @Override
    public void event(String reason, String message) {
        if (reason.equals(EventReasons.READING_REFUSED)) {
            throw new IllegalStateException("a reading of the simulation was refused: " + message);
        }
        trace.add(String.format(Locale.ROOT, "%6d s  %s: %s", world.second(), reason, message));
    }
}
