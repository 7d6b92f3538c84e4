package io.qonnect.streams.history;

import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.qos.score.ScoreCore;
import io.qonnect.streams.core.StreamEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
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

    /** Store key of the time up to which the consumption totals of all applications are written. */
    private static final String WRITTEN = "history-written";

    private final ScoreCore score;
    private final Map<AppKey, ApplicationUsage> accounts = new TreeMap<>();
    private final Map<StoredSlot, ComponentLocations> restored = new HashMap<>();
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
        Optional<StoredSlot> slot = StoredSlot.parse(key);
        if (slot.isPresent()) {
            restored.put(slot.get(), Json.read(value, ComponentLocations.class));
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
        restored.forEach((stored, where) ->
                account(stored.application(), from).locations().put(stored.slot(), where));
        restored.clear();
        score.applications().forEach(application -> account(application, from));
        List<StreamEffect> effects = new ArrayList<>();
        accounts.forEach((application, account) ->
                effects.addAll(new LocationUpdate(score, application, account, null, now).apply()));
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
        LocationUpdate update = new LocationUpdate(score, application, account, placement, now);
        effects.addAll(update.apply());
        boolean deleted = !score.applications().contains(application);
        if (update.hasEndedMove() || deleted) {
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
