package io.qonnect.streams.history;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.qos.charge.Demand;
import io.qonnect.qos.score.ScoreCore;
import io.qonnect.streams.core.StreamEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the cost, energy and carbon of the applications of one stream task, for the topic {@code history}. To show
 * savings, it also estimates what they would have consumed if each component had stayed in its first cluster, or in any other one. Cluster
 * values, such as prices, are sampled periodically. A change of a component's clusters is counted as soon as it is
 * read. Does no I/O; not thread safe.
 */
public final class UsageEstimator {
    public static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(5);

    private static final Duration PERIOD = Duration.ofMinutes(5);

    /**
     * Longest gap between two samples, caused for example by a restart, for which consumption is still estimated. The
     * estimate uses the prices and other values at the end of the gap. A longer gap is left out of the totals.
     */
    private static final Duration MAX_PAUSE = Duration.ofMinutes(15);

    private static final int TOTALS_PER_RECORD = 200;

    /** A record ends after the total with which it lists this many fixed clusters, to stay far below the size that Kafka accepts. */
    private static final int FIXED_CLUSTERS_PER_RECORD = 3_000;

    /** How many fixed clusters all groups of components together list for one unit and period. */
    private static final int FIXED_CLUSTERS_PER_PERIOD = 1_000;

    /** How many fixed clusters a group lists even if there are many groups. */
    private static final int MIN_FIXED_CLUSTERS = 4;

    private static final String COMPONENT = "history/";

    /** Store key of the time up to which the consumption totals of all applications are written. */
    private static final String WRITTEN = "history-written";

    private final ScoreCore score;
    private final Map<AppKey, ApplicationUsage> accounts = new TreeMap<>();
    private final Map<ComponentKey, ComponentLocations> restored = new HashMap<>();
    private final HourlyRates rates = new HourlyRates();
    private Instant written;
    private Instant sampled;

    /**
     * Creates an estimator.
     *
     * @param score provides the applications, cluster profiles and component locations; the estimator does not modify
     *     it
     */
    public UsageEstimator(ScoreCore score, Instant now) {
        this.score = score;
        this.written = now;
        this.sampled = now;
    }

    /**
     * Restores a value written by {@link StreamEffect.StoreValue}. Keys that do not belong to the estimator are
     * ignored.
     */
    public void restore(String key, byte[] value) throws UnreadableRecordException {
        if (key.startsWith(COMPONENT)) {
            restored.put(
                    ComponentKey.parse(key.substring(COMPONENT.length())), Json.read(value, ComponentLocations.class));
        } else if (key.equals(WRITTEN)) {
            written = Json.read(value, Instant.class);
        }
    }

    /**
     * Starts to track all applications; call this after all stored values were restored. The restored component
     * locations are first corrected to match {@link ScoreCore}. They can be outdated after a temporary downgrade to a
     * release that did not maintain them.
     */
    public List<StreamEffect> start(Instant now) {
        Instant from = isLongPause(written, now) ? now : written;
        restored.forEach((component, where) ->
                account(component.application(), from).locations().put(component.component(), where));
        restored.clear();
        score.applications().forEach(application -> account(application, from));
        List<StreamEffect> effects = new ArrayList<>();
        accounts.forEach((application, account) -> updateUsage(application, account, null, now, effects));
        accounts.keySet().retainAll(score.applications());
        sampled = now;
        return effects;
    }

    /**
     * Updates an application's usage after {@link ScoreCore} has applied a change of its spec or placements.
     *
     * @param placement the placement that caused the change; null = another kind of record caused it
     */
    public List<StreamEffect> changed(AppKey application, @Nullable Placement placement, Instant now) {
        List<StreamEffect> effects = new ArrayList<>(isLongPause(sampled, now) ? sample(now) : List.of());
        ApplicationUsage account = account(application, now);
        rates.update(score.profiles(), now);
        account.count(now, rates);
        boolean moved = updateUsage(application, account, placement, now, effects);
        boolean deleted = !score.applications().contains(application);
        if (moved || deleted) {
            effects.addAll(records(
                    account.takeTotal(application, listedClusters()).stream().toList(), now));
        }
        if (deleted) {
            accounts.remove(application);
        }
        return effects;
    }

    /** Adds the usage since the last sample, and writes the totals that are due. */
    public List<StreamEffect> sample(Instant now) {
        List<StreamEffect> effects = new ArrayList<>();
        if (isLongPause(sampled, now)) {
            effects.addAll(countAndWrite(sampled, account -> true));
            accounts.values().forEach(account -> account.skipTo(now));
        }
        sampled = now;
        boolean due = period(now) != period(written);
        effects.addAll(countAndWrite(now, account -> due || account.isWatched(now)));
        if (due) {
            written = now;
            effects.add(new StreamEffect.StoreValue(WRITTEN, accounts.isEmpty() ? null : now));
        }
        return effects;
    }

    private List<StreamEffect> countAndWrite(Instant until, Predicate<ApplicationUsage> due) {
        rates.startSample();
        rates.update(score.profiles(), until);
        int listed = listedClusters();
        List<HistoryRecord.Total> totals = new ArrayList<>();
        accounts.forEach((application, account) -> {
            account.count(until, rates);
            if (due.test(account)) {
                account.takeTotal(application, listed).ifPresent(totals::add);
            }
        });
        return records(totals, until);
    }

    /** Returns how many clusters a comparison with fixed clusters may list. */
    private int listedClusters() {
        int groups =
                accounts.values().stream().mapToInt(ApplicationUsage::groups).sum();
        return Math.max(MIN_FIXED_CLUSTERS, FIXED_CLUSTERS_PER_PERIOD / Math.max(1, groups));
    }

    /**
     * Updates {@code account} with the application's current components and the clusters that host them. Adds the
     * resulting state store writes, and a history record for each finished move, to {@code effects}. Returns whether a
     * move has finished.
     */
    private boolean updateUsage(
            AppKey application,
            ApplicationUsage account,
            @Nullable Placement placement,
            Instant now,
            List<StreamEffect> effects) {
        // use the time of the decision, so that a record that is read twice yields the same move
        Instant at = placement == null ? now : placement.at();
        Set<String> gone = new TreeSet<>(account.locations().keySet());
        List<RunningComponent> running = new ArrayList<>();
        boolean moved = false;
        for (ComponentSpec spec : score.components(application)) {
            gone.remove(spec.name());
            ComponentKey component = new ComponentKey(application, spec.name());
            Set<String> clusters = score.clusters(component);
            if (clusters.isEmpty()) {
                continue;
            }
            Placement own = placement != null && placement.component().equals(component) ? placement : null;
            ComponentLocations before = account.locations().get(spec.name());
            ComponentLocations where = (before == null ? ComponentLocations.placedIn(oldest(clusters, own)) : before)
                    .with(clusters, own, at);
            if (!where.equals(before)) {
                account.locations().put(spec.name(), where);
                effects.add(new StreamEffect.StoreValue(COMPONENT + component, where));
            }
            if (where.hasMovedSince(before)) {
                account.watch(now);
            }
            if (before != null && !before.home().equals(where.home())) {
                effects.add(move(component, before, where.home(), own, at));
                moved = true;
            }
            Demand demand = score.demand(component);
            if (!demand.isAsleep()) {
                running.add(RunningComponent.of(
                        spec, score.requestOf(application).spec().qos(), demand, where, clusters));
            }
        }
        for (String name : gone) {
            account.locations().remove(name);
            effects.add(new StreamEffect.StoreValue(COMPONENT + new ComponentKey(application, name), null));
        }
        account.setRunning(running);
        return moved;
    }

    /**
     * Guesses in which of its clusters a component ran first, because it may already be moving when the estimator first
     * sees it. Returns a cluster in which the component is serving, or else the alphabetically first cluster.
     */
    private static String oldest(Set<String> clusters, @Nullable Placement placement) {
        return copies(placement)
                .filter(copy -> copy.state() == CopyState.Serving && clusters.contains(copy.cluster()))
                .map(Placement.PlacedCopy::cluster)
                .findFirst()
                .orElseGet(() -> Collections.min(clusters));
    }

    private static StreamEffect move(
            ComponentKey component, ComponentLocations before, String to, @Nullable Placement placement, Instant at) {
        Instant startedAt = Objects.requireNonNullElse(before.movingSince(), at);
        double seconds = Math.max(0, Duration.between(startedAt, at).toMillis()) / 1000.0;
        String reason = copies(placement)
                .filter(copy -> copy.cluster().equals(to))
                .map(Placement.PlacedCopy::reason)
                .findFirst()
                .orElse("");
        HistoryRecord.Move move =
                new HistoryRecord.Move(component, before.home(), to, seconds, reason, before.causeOfMove(placement));
        return new StreamEffect.Publish(component.toString(), new HistoryRecord(at, move, List.of()));
    }

    private static Stream<Placement.PlacedCopy> copies(@Nullable Placement placement) {
        return placement == null ? Stream.empty() : placement.copies().stream();
    }

    private static List<StreamEffect> records(List<HistoryRecord.Total> totals, Instant until) {
        List<StreamEffect> records = new ArrayList<>();
        int start = 0;
        int listed = 0;
        for (int end = 1; end <= totals.size(); end++) {
            listed += totals.get(end - 1).fixed().stream()
                    .mapToInt(fixed -> fixed.extra().size())
                    .sum();
            if (end == totals.size() || end - start == TOTALS_PER_RECORD || listed >= FIXED_CLUSTERS_PER_RECORD) {
                records.add(
                        new StreamEffect.Publish("totals", new HistoryRecord(until, null, totals.subList(start, end))));
                start = end;
                listed = 0;
            }
        }
        return records;
    }

    private ApplicationUsage account(AppKey application, Instant from) {
        return accounts.computeIfAbsent(application, absent -> new ApplicationUsage(from));
    }

    private static boolean isLongPause(Instant from, Instant until) {
        return Duration.between(from, until).compareTo(MAX_PAUSE) > 0;
    }

    private static long period(Instant time) {
        return time.getEpochSecond() / PERIOD.toSeconds();
    }
}
