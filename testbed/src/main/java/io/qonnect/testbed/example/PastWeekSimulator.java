package io.qonnect.testbed.example;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.score.ScoreSheet;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import io.qonnect.testbed.simulation.controlplane.StoredState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs the production cores of Streams and the lead through the week of an {@link ExampleWorld}, with their default
 * timeouts. The clock jumps from hour to hour while nothing happens, and goes by seconds
 * while a component moves or a cluster falls silent.
 */
final class PastWeekSimulator implements ModelledControlPlane.Listener {
    /** The time between two changes of the weather. */
    private static final Duration LONG_STEP = Duration.ofHours(1);

    /** The longest time between two samples that the history still counts. */
    private static final Duration SAMPLE_STEP = Duration.ofMinutes(15);

    /** The longest step that the lead does not take for a pause of its own process, after which its timers start anew. */
    private static final Duration MOVE_STEP = Duration.ofSeconds(5);

    /** A step after which a returning cluster does not count as silent again. */
    private static final Duration SHORT_STEP = Duration.ofSeconds(2);

    /** How long the clock goes in short steps before and after a cluster falls silent or returns. */
    private static final Duration WATCHED = Duration.ofSeconds(60);

    /** The past lead's epoch. It is below every revision of etcd, so a live lead can follow. */
    private static final long EPOCH = 1;

    /** The time of day in UTC at which applications with a deadline are published. */
    private static final Duration JOBS_PUBLISHED = Duration.ofHours(16);

    private final ExampleWorld world;
    private final Instant end;
    private final Instant powerCut;
    private final Instant powerBack;
    private final StoredState state = new StoredState();
    private final ModelledControlPlane plane;
    private final Map<String, PastAgent> agents = new TreeMap<>();
    private final TopicLog log = new TopicLog();

    /** The components with a copy that starts or drains, for which the lead counts seconds. */
    private final Set<ComponentKey> moving = new HashSet<>();

    private Instant forecastDue = Instant.MIN;
    private final Map<ComponentKey, Instant> plannedStarts = new HashMap<>();
    private Instant jobsDue;
    private final Map<ComponentKey, Duration> runTimes = new HashMap<>();

    PastWeekSimulator(ExampleWorld world, Instant start, Instant end) {
        this.world = world;
        this.end = end;
        jobsDue = start.minus(JOBS_PUBLISHED).truncatedTo(ChronoUnit.DAYS).plus(JOBS_PUBLISHED.plusDays(1));
        powerCut = start.plus(PastWeek.LENGTH)
                .minus(Duration.ofHours(world.outage().hoursAgo()))
                .plusSeconds(200);
        powerBack = powerCut.plus(Duration.ofMinutes(world.outage().minutes()));
        plane = ModelledControlPlane.withDefaultTimeouts(start, state, this);
    }

    PastWeek run() {
        Instant start = plane.now();
        world.clusters().forEach(this::join);
        plane.elect(EPOCH);
        ExampleReadings.forFirstPlacement(world, start).forEach(reading -> plane.reading(start, reading));
        forecastDue = start.plus(WATCHED);
        work();
        world.applications().stream()
                .filter(application -> !hasDeadline(application))
                .forEach(this::publish);
        work();
        for (Instant next = nextStep();
                plane.now().isBefore(end) || !moving.isEmpty() || nextDone().isPresent();
                next = nextStep()) {
            while (plane.now().isBefore(next)) {
                plane.advance(Collections.min(List.of(SAMPLE_STEP, Duration.between(plane.now(), next))));
            }
            work();
        }
        ExampleReadings.of(world, start, end).forEach(reading -> log.append(Topics.READINGS, null, reading, end));
        return new PastWeek(
                plane.now(), log.records(), state.intakeValues(), state.assessValues(), state.scoreValues());
    }

    private void join(ExampleCluster cluster) {
        plane.register(cluster.registration());
        log.append(Topics.CLUSTERS, cluster.name(), cluster.registration(), plane.now());
        agents.put(cluster.name(), new PastAgent(cluster, runTimes, (key, report) -> {
            plane.report(cluster.name(), key, report);
            log.replace(Topics.reports(cluster.name()), key, report, plane.now());
        }));
    }

    private static boolean hasDeadline(JsonNode application) {
        return application.findValue("finishBy") != null;
    }

    private void publish(JsonNode application) {
        byte[] document = Json.bytes(application);
        Application read = ApplicationReader.read(document).orElseThrow();
        AppKey key = read.key();
        read.spec()
                .components()
                .forEach(component -> Optional.ofNullable(component.run())
                        .ifPresent(run -> runTimes.put(key.component(component.name()), run.takes())));
        plane.publish(key, document, log.append(Topics.SPECS, key.toString(), document, plane.now()));
    }

    private void work() {
        Instant now = plane.now();
        if (!now.isBefore(forecastDue)) {
            ExampleReadings.of(world, now, now).forEach(reading -> plane.reading(now, reading));
            forecastDue = now.plus(ExampleReadings.FORECAST.dividedBy(2));
        }
        poweredAgents().forEach(agent -> agent.work(now));
        plane.settle();
        if (!now.isBefore(jobsDue)) {
            world.applications().stream().filter(PastWeekSimulator::hasDeadline).forEach(this::publish);
            // a last run is published at the end, so that the example begins with Jobs that wait
            jobsDue = now.isBefore(end) ? Collections.min(List.of(jobsDue.plus(Duration.ofDays(1)), end)) : Instant.MAX;
            plane.settle();
        }
    }

    private Stream<PastAgent> poweredAgents() {
        boolean cut = !plane.now().isBefore(powerCut) && plane.now().isBefore(powerBack);
        return agents.entrySet().stream()
                .filter(agent -> !cut || !agent.getKey().equals(world.outage().cluster()))
                .map(Map.Entry::getValue);
    }

    private Optional<Instant> nextDone() {
        return poweredAgents().flatMap(agent -> agent.nextDone().stream()).min(Comparator.naturalOrder());
    }

    private Instant nextStep() {
        Instant now = plane.now();
        long step = LONG_STEP.toSeconds();
        List<Instant> due = new ArrayList<>(List.of(Instant.ofEpochSecond((now.getEpochSecond() / step + 1) * step)));
        nextDone().ifPresent(due::add);
        if (moving.stream().anyMatch(component -> poweredAgents().noneMatch(agent -> agent.isBusyWith(component)))) {
            due.add(now.plus(MOVE_STEP));
        }
        if (now.isBefore(end)) {
            due.add(end);
            Stream.concat(plannedStarts.values().stream(), Stream.of(forecastDue))
                    .filter(now::isBefore)
                    .forEach(due::add);
            poweredAgents().flatMap(PastAgent::runEnds).forEach(due::add);
        }
        for (Instant change : List.of(powerCut, powerBack)) {
            if (now.isBefore(change.plus(WATCHED))) {
                due.add(Collections.max(List.of(change.minus(WATCHED), now.plus(SHORT_STEP))));
            }
        }
        return Collections.max(List.of(Collections.min(due), now.plusSeconds(1)));
    }

    @Override
    public void command(ComponentKey component, Copy copy) {
        Objects.requireNonNull(agents.get(copy.cluster())).onCommand(component, copy, plane.now());
    }

    @Override
    public void placement(Placement placement) {
        Optional.ofNullable(placement.run())
                .map(JobRun::plan)
                .ifPresent(plan -> plannedStarts.put(placement.component(), plan.start()));
        if (placement.copies().stream()
                .anyMatch(copy -> copy.state() == CopyState.Preparing || copy.state() == CopyState.Draining)) {
            moving.add(placement.component());
        } else {
            moving.remove(placement.component());
        }
    }

    @Override
    public void event(String reason, String message) {
        if (reason.equals(EventReasons.READING_REFUSED)) {
            throw new IllegalStateException("a reading of the example was refused: " + message);
        }
    }

    @Override
    public void written(Object record) {
        Instant now = plane.now();
        if (record instanceof Wish wish) {
            log.replace(Topics.APPLICATIONS, wish.application().toString(), wish, now);
        } else if (record instanceof ClusterProfile profile) {
            log.replace(Topics.CLUSTER_PROFILES, profile.cluster(), profile, now);
        } else if (record instanceof ScoreSheet sheet) {
            log.replace(Topics.SCORE_SHEETS, sheet.application().toString(), sheet, now);
        } else if (record instanceof Decision decision) {
            log.append(Topics.DECISIONS, Objects.toString(decision.application(), ""), decision, now);
        } else if (record instanceof HistoryRecord history) {
            log.append(Topics.HISTORY, null, history, now);
        } else if (record instanceof Event event) {
            log.append(
                    Topics.EVENTS,
                    Objects.toString(event.application(), Objects.toString(event.cluster(), "")),
                    event,
                    now);
        }
    }
}
