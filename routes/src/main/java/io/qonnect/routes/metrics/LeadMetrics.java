package io.qonnect.routes.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.Timer;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionTrigger;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.planner.copies.draft.DecisionCause;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadCore;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.lead.LeadView.ComponentState;
import io.qonnect.planner.leadership.LeadershipStateMachine;
import io.qonnect.planner.status.SlotMove;
import io.qonnect.telemetry.Telemetry;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Observes the inputs of a replica's {@link LeadCore} and maintains its metrics. Only the leader increments counters,
 * so sums over all replicas are correct. Called only from the main loop, except for {@link #requestRefresh}.
 */
public final class LeadMetrics {
    private static final long GAUGE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * Age at which the gauges are recomputed even without a scrape. A scrape gets these older values if the main loop
     * is too busy to recompute them in time.
     */
    private static final long MAX_GAUGE_AGE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final LeadCore core;
    private final StateGauges gauges = new StateGauges();
    private final Map<String, Counter> decisions =
            byCause("qonnect.decisions", "Decisions that changed an application");
    private final Map<String, Counter> moves =
            byCause("qonnect.moves", "Components for which another cluster was chosen");
    private final Timer served = Timer.builder("qonnect.wish.served")
            .description("Time from an accepted application spec until all its components run as specified")
            .serviceLevelObjectives(IntStream.of(
                            100, 250, 500, 1_000, 2_500, 5_000, 10_000, 20_000, 30_000, 60_000, 120_000, 300_000,
                            600_000)
                    .mapToObj(Duration::ofMillis)
                    .toArray(Duration[]::new))
            .register(Metrics.globalRegistry);

    /**
     * The {@link System#nanoTime} at which each application's newest spec arrived, kept until all components run as
     * that spec demands. The elapsed time is then recorded in {@link #served}.
     */
    private final Map<AppKey, Long> waiting = new HashMap<>();

    private final Map<String, Long> lastReports = new HashMap<>();
    private final long started = System.nanoTime();
    private long updated = started - MAX_GAUGE_AGE_NANOS;
    private boolean caughtUp;
    private volatile CompletableFuture<Boolean> refresh = CompletableFuture.completedFuture(true);

    public LeadMetrics(LeadCore core) {
        this.core = core;
    }

    /**
     * Creates a counter for each cause up front, because Prometheus would miss the first increase of a counter that
     * appears later.
     */
    private static Map<String, Counter> byCause(String name, String description) {
        return Stream.of(DecisionCause.values())
                .collect(Collectors.toMap(
                        DecisionCause::name,
                        cause -> Counter.builder(name)
                                .description(description)
                                .tag("cause", cause.name())
                                .register(Metrics.globalRegistry)));
    }

    /**
     * Notes when a cluster's report or a new application spec arrived, for the metrics of report age and rollout time.
     * Must be called before {@link LeadCore} handles the input, or the spec would no longer be recognised as new.
     */
    public void before(InputArrival arrival, LeadInput input) {
        if (input instanceof LeadInput.ReportRead read && !read.old()) {
            lastReports.put(read.cluster(), arrival.nanos());
        } else if (input instanceof LeadInput.WishRead read && caughtUp) {
            AppKey application = read.wish().application();
            if (read.wish().generation() > core.view().generation(application)) {
                waiting.put(application, arrival.nanos());
            }
        }
    }

    /**
     * Records an application's rollout time if the input has completed the rollout, so that all components run as the
     * newest spec demands. Must be called after {@link LeadCore} has handled the input.
     */
    public void after(InputArrival arrival, LeadInput input) {
        AppKey application = subject(input);
        if (application == null || !waiting.containsKey(application)) {
            return;
        }
        Collection<ComponentState> states = core.view().components(application).values();
        if (states.stream().allMatch(state -> state == ComponentState.AsWished)) {
            long since = waiting.remove(application);
            if (leads() && !states.isEmpty()) {
                served.record(arrival.nanos() - since, TimeUnit.NANOSECONDS);
            }
        }
    }

    private static @Nullable AppKey subject(LeadInput input) {
        if (input instanceof LeadInput.ReportRead read) {
            ComponentReport report = read.report().component();
            return report == null ? null : report.component().application();
        }
        if (input instanceof LeadInput.WishRead read) {
            return read.wish().application();
        }
        return input instanceof LeadInput.DecisionRead read ? read.decision().application() : null;
    }

    /** Counts a decision that took effect, and the component moves that it begins. */
    public void decided(@Nullable Decision before, Decision decision) {
        DecisionTrigger trigger = decision.trigger();
        if (!leads() || trigger == null || !decision.kind().isChange()) {
            return;
        }
        Optional.ofNullable(decisions.get(trigger.type())).ifPresent(Counter::increment);
        for (SlotMove move : SlotMove.between(before, decision)) {
            if (move.from() != null) {
                Optional.ofNullable(moves.get(trigger.type())).ifPresent(Counter::increment);
            }
        }
    }

    /** Counts an event that the replica sends. */
    public void countEvent(Event event) {
        Counter.builder("qonnect.events")
                .description("Events that the leads have sent")
                .tags("reason", event.reason(), "severity", event.severity().name())
                .register(Metrics.globalRegistry)
                .increment();
    }

    /**
     * Asks the main loop to recompute the gauges, and returns a future that the next {@link #update} completes. The
     * gauges are not kept current all the time, because computing them visits every application. Thread safe.
     */
    public synchronized CompletableFuture<Boolean> requestRefresh() {
        if (refresh.isDone()) {
            refresh = new CompletableFuture<>();
        }
        return refresh;
    }

    /** Updates the gauges if they are requested or old. Call this only when the replica has read all topics. */
    public void update(long nanos) {
        caughtUp = true;
        CompletableFuture<Boolean> requested = refresh;
        if (Telemetry.hasMetrics()
                && nanos - updated >= (requested.isDone() ? MAX_GAUGE_AGE_NANOS : GAUGE_INTERVAL_NANOS)) {
            updated = nanos;
            gauges.update(core, cluster -> (nanos - lastReports.getOrDefault(cluster, started)) / 1e9);
        }
        requested.complete(true);
    }

    private boolean leads() {
        return core.phase() == LeadershipStateMachine.Phase.Leading;
    }
}
