package io.qonnect.agent.kubernetes.watch;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.client.QueryParameter;
import io.qonnect.agent.kubernetes.views.ContainerExitDescriber;
import io.qonnect.agent.loop.AgentLoop;
import io.qonnect.agent.loop.AgentTaskExecutor;
import io.qonnect.agent.loop.WorkerPools;
import io.qonnect.agent.observe.EventMessage;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.observe.QuotaRefusal;
import io.qonnect.agent.observe.UnhealthyObjectFinder;
import io.qonnect.agent.reconcile.api.ApiFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the Events of unhealthy objects of applications. Only Events contain the output of a probe or report that a
 * volume cannot be mounted. A watch would transfer the Events of the whole cluster, so the reader lists the Events of
 * each object, with growing pauses. If the cluster forbids listing Events, the reader retries only every ten minutes.
 */
public final class KubeEventReader {
    private static final Logger LOG = LoggerFactory.getLogger(KubeEventReader.class);
    private static final long CHECK_MILLIS = 2_000;
    private static final int MAX_READS_PER_CHECK = 10;

    /**
     * Number of checks between two reads of an object's Events: after the first read, after the second, and so on. The
     * last value repeats.
     */
    private static final int[] CHECKS_BETWEEN_READS = {2, 5, 5, 10, 10, 30};

    private static final int CHECKS_AFTER_REFUSAL = 300;

    /**
     * Reasons of warning Events that are ignored, because they do not explain why an object is unhealthy or because the
     * object's status explains the problem better.
     */
    private static final Set<String> IGNORED_REASONS = Set.of("DNSConfigForming", "FailedScheduling", "BackOff");

    private final KubeHttpClient http;
    private final AgentTaskExecutor taskExecutor;
    private final ObservedCluster observed;
    private final Consumer<ObjectOwner> changed;
    private final ExecutorService reader = WorkerPools.of(1, "events");
    private final Map<ObjectRef, Schedule> schedules = new HashMap<>();
    private long checks;

    /** Number of the periodic check at which reading resumes after the cluster refused a read. */
    private long refusedUntil;

    /** Whether the last read failed, so that only the first failure is logged. Used only in the reader's thread. */
    private boolean failing;

    /**
     * The number of the periodic check at which an object's Events are read next, and how often they have been read.
     */
    private record Schedule(long next, int times) {}

    private record EventQuery(ObjectRef about, ObjectOwner owner) {}

    public KubeEventReader(KubeHttpClient http, AgentTaskExecutor taskExecutor, AgentLoop loop) {
        this(http, taskExecutor, loop.watched(), loop::onChanged);
    }

    /**
     * Creates the reader.
     *
     * @param changed called in the event loop's thread with the owner of an object that has new Events
     */
    KubeEventReader(
            KubeHttpClient http,
            AgentTaskExecutor taskExecutor,
            ObservedCluster observed,
            Consumer<ObjectOwner> changed) {
        this.http = http;
        this.taskExecutor = taskExecutor;
        this.observed = observed;
        this.changed = changed;
    }

    /** Starts the reader, which ends when its threads are closed. */
    public void start() {
        taskExecutor.later(CHECK_MILLIS, this::check);
    }

    /**
     * Selects the unhealthy objects whose Events are to be read now; runs in the event loop's thread. An object that
     * has just become unhealthy may only be starting, so its Events are first read at the next check.
     */
    private void check() {
        Map<ObjectRef, ObjectOwner> unclear = UnhealthyObjectFinder.of(observed);
        schedules.keySet().retainAll(unclear.keySet());
        observed.retainEvents(unclear.keySet());
        checks++;
        List<EventQuery> due = new ArrayList<>();
        unclear.forEach((ref, owner) -> {
            Schedule schedule = schedules.computeIfAbsent(ref, r -> new Schedule(checks + 1, 0));
            if (schedule.next() <= checks && refusedUntil <= checks && due.size() < MAX_READS_PER_CHECK) {
                int pause = CHECKS_BETWEEN_READS[Math.min(schedule.times(), CHECKS_BETWEEN_READS.length - 1)];
                schedules.put(ref, new Schedule(checks + pause, schedule.times() + 1));
                due.add(new EventQuery(ref, owner));
            }
        });
        if (due.isEmpty()) {
            start();
        } else {
            reader.execute(() -> read(due));
        }
    }

    private void read(List<EventQuery> due) {
        try {
            for (EventQuery query : due) {
                List<EventMessage> eventMessages = events(query.about());
                taskExecutor.runInLoop(() -> {
                    observed.eventsFor(query.about(), eventMessages);
                    changed.accept(query.owner());
                });
            }
            failing = false;
        } catch (ApiFailure failure) {
            if (!failing) {
                LOG.info("events cannot be read, reasons may be missing why={}", failure.getMessage());
            }
            failing = true;
            boolean refused = failure.isForbidden() || failure.isNotFound();
            taskExecutor.runInLoop(() -> refusedUntil = refused ? checks + CHECKS_AFTER_REFUSAL : 0);
        } finally {
            taskExecutor.runInLoop(this::start);
        }
    }

    /**
     * Returns the Events of an object, the newest first. The Events are sorted by resource version, which increases
     * whenever an Event is repeated.
     */
    private List<EventMessage> events(ObjectRef about) throws ApiFailure {
        JsonNode events = http.get(
                "/api/v1/namespaces/" + about.namespace() + "/events",
                new QueryParameter(
                        "fieldSelector",
                        "involvedObject.kind=" + about.kind() + ",involvedObject.name=" + about.name()));
        List<JsonNode> items = new ArrayList<>();
        events.path("items").forEach(items::add);
        return items.stream()
                .filter(event -> !IGNORED_REASONS.contains(event.path("reason").asText()))
                .sorted(Comparator.comparingLong((JsonNode event) -> ObjectFingerprint.version(event))
                        .reversed())
                .map(KubeEventReader::message)
                .toList();
    }

    /** Converts an Event. Newer event recorders leave the older timestamp fields empty. */
    private static EventMessage message(JsonNode event) {
        Instant at = Instant.EPOCH;
        for (JsonNode time : List.of(
                event.path("lastTimestamp"),
                event.path("eventTime"),
                event.path("series").path("lastObservedTime"))) {
            Instant eventTime = ContainerExitDescriber.time(time);
            at = eventTime.isAfter(at) ? eventTime : at;
        }
        String message = event.path("message").asText();
        return new EventMessage(
                event.path("reason").asText(),
                QuotaRefusal.in(message).orElseGet(() -> ContainerExitDescriber.abbreviate(message)),
                event.path("type").asText().equals("Warning"),
                at);
    }
}
