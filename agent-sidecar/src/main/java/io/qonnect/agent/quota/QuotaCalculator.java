package io.qonnect.agent.quota;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.WorkloadUsage;
import io.qonnect.demand.QuotaAmount;
import io.qonnect.demand.UncountedPodFinder;
import io.qonnect.kb.command.QuotaPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Calculates the hard limits of one namespace, time after time. The limits are the sum of:
 *
 * <ul>
 *   <li>what is placed, with room for roll-outs. An earlier version counts until its pods are gone;
 *   <li>the pods and claims that work on data needs (see {@link DataMoveRoom});
 *   <li>what is kept: pods that ran when the enforcement began, and claims that exist although they are not placed;
 *   <li>the tenant's totals, while an object is placed whose pods cannot be counted (see {@link UncountedPodFinder}).
 * </ul>
 *
 * <p>A ResourceQuota cannot reserve a share for one workload, so pods that were not placed may have taken the share of
 * others. While a workload starts or is refused within its share, the limits are therefore raised to what is used plus
 * what that workload lacks. Use counts only up to twice the sum above, as other pods can take the raise too (see {@link SlippedPodTracker}). No I/O; not thread safe.
 */
final class QuotaCalculator {
    /** Time for which a kept amount may be unused before it lapses, so that an operator can replace a pod. */
    static final Duration KEPT_UNUSED = Duration.ofMinutes(10);

    /** The amount of a resource that is not bounded. Sums with it stay at that amount. */
    private static final long UNBOUNDED = Long.MAX_VALUE;

    private final RaisePacer pacer = new RaisePacer();

    /** The last allowance of each workload, without room; null = nothing was calculated yet. */
    private @Nullable Map<String, QuotaAmount> earlier;

    private @Nullable Object placedClaims;
    private @Nullable QuotaAmount kept;

    /** The largest excess over the placement since {@link #peakSince}. */
    private QuotaAmount peakExcess = QuotaAmount.NONE;

    private Instant peakSince = Instant.MIN;

    /** The most use that raises the limits. */
    private QuotaAmount ceiling = QuotaAmount.NONE;

    /**
     * What the cluster says about a namespace.
     *
     * @param defaultRequest the request of a container that names none
     * @param kept what the existing quota keeps; null = there is no quota
     * @param charged the use in the status of the quota, which admission believes even when it is outdated
     */
    record Facts(
            QuotaAmount defaultRequest,
            List<JsonNode> claims,
            @Nullable QuotaAmount kept,
            QuotaAmount charged) {}

    /**
     * The result of a calculation.
     *
     * @param kept the part of {@code hard} that was not placed
     * @param raised whether {@code hard} is above the sum, for workloads that lack pods
     * @param entitled the objects whose pods the quota refuses although they are within their share
     * @param shares the pods that each placed workload may have, with its room
     * @param uncounted the id of the first object whose pods cannot be counted; null = there is none
     */
    record Limits(
            QuotaAmount hard,
            QuotaAmount kept,
            boolean raised,
            List<ObjectRef> entitled,
            Map<String, Long> shares,
            @Nullable String uncounted) {}

    Limits calculate(NamespaceSnapshot snapshot, QuotaPolicy policy, Facts facts, Instant now) {
        List<JsonNode> manifests = snapshot.manifests();
        List<PlacedWorkload> workloads =
                PlacedWorkload.allOf(manifests, snapshot.nodes(), policy.rolloutPercent(), facts.defaultRequest());
        List<String> uncounted = UncountedPodFinder.objectsAmong(manifests);
        QuotaAmount uncountedShare = uncounted.isEmpty() ? QuotaAmount.NONE : totalsOf(policy);
        boolean first = earlier == null;
        Map<String, QuotaAmount> placed = placedOrLeaving(snapshot, workloads);
        earlier = placed;
        updateKept(podExcess(snapshot, placed), new PlacedClaims(manifests, workloads), uncountedShare, facts, now);

        QuotaAmount keptNow = Objects.requireNonNull(kept);
        QuotaAmount sum = placed.values().stream()
                .reduce(keptNow.plus(PlacedClaims.independentOfPods(manifests)), QuotaAmount::plus);
        sum = snapshot.dataTasks()
                .map(task -> task.pods(facts.claims(), facts.defaultRequest()))
                .reduce(sum, QuotaAmount::plus);
        QuotaAmount lacking = QuotaAmount.NONE;
        List<ObjectRef> entitled = new ArrayList<>();
        Map<String, Long> shares = new TreeMap<>();
        Map<String, QuotaAmount> placedWithRoom = new HashMap<>(placed);
        for (PlacedWorkload workload : workloads) {
            WorkloadUsage usage = snapshot.usageOf(workload.name());
            sum = sum.plus(workload.room(usage));
            placedWithRoom.merge(workload.name(), workload.room(usage), QuotaAmount::plus);
            shares.put(
                    workload.name(),
                    placed.getOrDefault(workload.name(), QuotaAmount.NONE).pods() + workload.roomPods());
            if ((usage.starting() || !usage.refused().isEmpty())
                    && workload.lacking(usage).pods() > 0) {
                lacking = lacking.plus(workload.lacking(usage));
                entitled.addAll(usage.refused());
            }
        }
        // the ceiling never falls, so it takes only the used part of a share that may be unbounded
        ceiling = ceiling.maxWith(
                        sum.plus(uncountedShare.minWith(snapshot.used())).times(2))
                .maxWith(first ? snapshot.used() : QuotaAmount.NONE);
        sum = sum.plus(uncountedShare);
        boolean lacksPods = !lacking.equals(QuotaAmount.NONE);
        // admission charges a pod before the agent sees whose pod it is
        QuotaAmount unseen = PlacedClaims.without(facts.charged()).minus(snapshot.used());
        QuotaAmount withheld =
                pacer.withheld(podExcess(snapshot, placedWithRoom).plus(unseen), lacksPods, now);
        QuotaAmount used = snapshot.used().plus(unseen).minus(withheld).minWith(ceiling);
        QuotaAmount hard = lacksPods ? sum.maxWith(used.plus(lacking)) : sum;
        return new Limits(
                hard, keptNow, !hard.equals(sum), entitled, shares, uncounted.isEmpty() ? null : uncounted.get(0));
    }

    /** Returns the tenant's totals. A tenant has none for the numbers of pods and claims. */
    private static QuotaAmount totalsOf(QuotaPolicy policy) {
        return new QuotaAmount(
                UNBOUNDED,
                Objects.requireNonNullElse(policy.cpuMillis(), UNBOUNDED),
                Objects.requireNonNullElse(policy.memoryBytes(), UNBOUNDED),
                Objects.requireNonNullElse(policy.storageBytes(), UNBOUNDED),
                UNBOUNDED);
    }

    /** Returns what each workload may have without room: what is placed now, or was placed for pods that still run. */
    private Map<String, QuotaAmount> placedOrLeaving(NamespaceSnapshot snapshot, List<PlacedWorkload> workloads) {
        Map<String, QuotaAmount> placed = new HashMap<>();
        workloads.forEach(workload -> placed.put(
                workload.name(),
                workload.podAsSeen(snapshot.usageOf(workload.name())).times(workload.pods())));
        snapshot.usage().forEach((name, usage) -> {
            if (usage.owned() && usage.used().pods() > 0 && (usage.changing() || !placed.containsKey(name))) {
                // an agent that has just started does not know the earlier version, so it believes the pods
                placed.merge(
                        name,
                        earlier == null ? usage.used() : earlier.getOrDefault(name, QuotaAmount.NONE),
                        QuotaAmount::maxWith);
            }
        });
        return placed;
    }

    private static QuotaAmount podExcess(NamespaceSnapshot snapshot, Map<String, QuotaAmount> placed) {
        return snapshot.usage().entrySet().stream()
                .map(each -> each.getValue().used().minus(placed.getOrDefault(each.getKey(), QuotaAmount.NONE)))
                .reduce(QuotaAmount.NONE, QuotaAmount::plus);
    }

    /**
     * Measures the kept pods once, and the kept claims whenever other claims are placed or the share of uncounted pods
     * changes, since only then can a claim be left behind. At all other times the amounts only shrink. What
     * fits into that share is not kept.
     */
    private void updateKept(
            QuotaAmount podExcess, PlacedClaims claims, QuotaAmount uncountedShare, Facts facts, Instant now) {
        QuotaAmount claimExcess = claims.excessOf(facts.claims());
        QuotaAmount amount =
                kept == null ? Objects.requireNonNullElse(facts.kept(), podExcess.minus(uncountedShare)) : kept;
        if (kept == null) {
            peakSince = now;
        }
        Object identity = List.of(claims.identity(), uncountedShare);
        if (!identity.equals(placedClaims)) {
            placedClaims = identity;
            amount = PlacedClaims.without(amount).plus(claimExcess.minus(uncountedShare));
        }
        QuotaAmount excess = podExcess.plus(claimExcess);
        peakExcess = peakExcess.maxWith(excess);
        if (!now.isBefore(peakSince.plus(KEPT_UNUSED))) {
            amount = amount.minWith(peakExcess);
            peakExcess = excess;
            peakSince = now;
        }
        kept = amount;
    }
}
