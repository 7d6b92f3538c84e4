package io.qonnect.qos.profile;

import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.ValueTrend;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a {@link ClusterProfile} has changed enough to be published, so that noise does not cause
 * applications to be scored again.
 *
 * <p>A value that nodes measure or that comes from the topic {@code readings} must change by more than the fraction
 * {@code band}, such as 2 %. Capacity must change by more than that fraction of the allocatable amount, or by more than
 * {@link #SMALL}. A change from or to zero free capacity always counts. Any other change counts too, except for new
 * sequence numbers and timestamps.
 *
 * <p>{@link AssessCore} also publishes a smaller increase of free capacity once it has lasted for
 * {@link #SMALL_INCREASE_DELAY}.
 */
public final class ProfileChangeFilter {
    /** Upper limit for an ignored capacity change: 50 millicores, 64 MiB of memory, 256 MiB of storage, 4 pods. */
    static final Resources SMALL = new Resources(50, 64L << 20, 256L << 20, 4);

    /**
     * How long a small increase of free capacity must last before it is published. Without the delay, every pod that
     * ends would cause a new cluster profile.
     */
    public static final Duration SMALL_INCREASE_DELAY = Duration.ofSeconds(5);

    /**
     * An unchanged value from the topic {@code readings} is published again once its timestamp has advanced by more
     * than this time. Otherwise, the value would look outdated to users.
     */
    private static final Duration REPUBLISH_AFTER = Duration.ofMinutes(1);

    private final double band;

    public ProfileChangeFilter(double band) {
        this.band = band;
    }

    public boolean differsEnough(ClusterProfile before, ClusterProfile now) {
        return !before.withoutVolatileFields().equals(now.withoutVolatileFields())
                || !before.incarnation().equals(now.incarnation())
                || facts(before.facts(), now.facts())
                || pools(before.pools(), now.pools())
                || capacity(before.capacity(), now.capacity());
    }

    private boolean pools(List<NodePool> before, List<NodePool> now) {
        return before.size() != now.size()
                || IntStream.range(0, now.size())
                        .anyMatch(i -> !before.get(i)
                                        .withFacts(Map.of())
                                        .equals(now.get(i).withFacts(Map.of()))
                                || facts(before.get(i).facts(), now.get(i).facts()));
    }

    /** Whether more of any resource is free than before. Even a tiny increase may be what a pending pod needs. */
    public static boolean hasMoreFreeCapacity(Capacity before, Capacity now) {
        return !now.free().fitsIn(before.free())
                || !now.largestNodeFree().fitsIn(before.largestNodeFree())
                || !now.added().sum().fitsIn(before.added().sum())
                || !now.added().largestNode().fitsIn(before.added().largestNode());
    }

    private boolean facts(Map<String, Fact> before, Map<String, Fact> now) {
        return !before.keySet().equals(now.keySet())
                || now.entrySet().stream()
                        .anyMatch(e -> fact(e.getKey(), Objects.requireNonNull(before.get(e.getKey())), e.getValue()));
    }

    private boolean fact(String metric, Fact before, Fact now) {
        if (before.state() != now.state()
                || !before.unit().equals(now.unit())
                || hidden(metric, before.hidden(), now.hidden())
                || !before.source().equals(now.source())
                || before.kind() != now.kind()
                || !Objects.equals(before.basis(), now.basis())
                || !Objects.equals(before.problem(), now.problem())) {
            return true;
        }
        Double a = before.value();
        Double b = now.value();
        if (a == null
                || b == null
                || !(now.source().equals(ClusterMetricAggregator.MEASURED) || now.isReading())
                || now.state() != FactState.Fresh) {
            return !Objects.equals(a, b);
        }
        return exceedsBand(metric, a, b)
                || (now.isReading() && (isOld(before, now) || hasTrendChanged(metric, before.course(), now.course())));
    }

    private boolean hidden(String metric, @Nullable Fact before, @Nullable Fact now) {
        return (before == null || now == null) ? !Objects.equals(before, now) : fact(metric, before, now);
    }

    private static boolean isOld(Fact before, Fact now) {
        Instant shown = before.observedAt();
        Instant observedAt = now.observedAt();
        return shown != null
                && observedAt != null
                && shown.plus(REPUBLISH_AFTER).isBefore(observedAt);
    }

    /**
     * Whether a metric's recent range or expected future values have changed enough to be published. Forecast values
     * shift with every change of the current value, so only their times are compared. Values that the source announced
     * in advance are compared exactly.
     */
    private boolean hasTrendChanged(String metric, @Nullable ValueTrend before, @Nullable ValueTrend now) {
        if (before == null || now == null) {
            return !Objects.equals(before, now);
        }
        boolean steps = now.outlook() == ValueTrend.Outlook.PastWeek
                ? !times(before).equals(times(now))
                : !before.steps().equals(now.steps()) || !Objects.equals(before.later(), now.later());
        return steps
                || (before.unconfirmed() == null) != (now.unconfirmed() == null)
                || exceedsBand(metric, before.recent(), now.recent())
                || exceedsBand(metric, before.lately(), now.lately());
    }

    private static List<Instant> times(ValueTrend trend) {
        return trend.changes().toList();
    }

    private boolean exceedsBand(String metric, ValueTrend.Range before, ValueTrend.Range now) {
        return exceedsBand(metric, before.low(), now.low()) || exceedsBand(metric, before.high(), now.high());
    }

    private boolean exceedsBand(String metric, double before, double now) {
        return Math.abs(now - before) > band * Math.max(Math.abs(before), Metric.negligible(metric));
    }

    private boolean capacity(Capacity before, Capacity now) {
        return before.nodes() != now.nodes()
                || before.lowPriorityPods() != now.lowPriorityPods()
                || exceedsBand(before.allocatable(), now.allocatable(), now.allocatable())
                || exceedsBand(before.free(), now.free(), now.allocatable())
                || exceedsBand(before.largestNodeFree(), now.largestNodeFree(), now.allocatable())
                || (before.growth() == null) != (now.growth() == null)
                || exceedsBand(before.added().sum(), now.added().sum(), now.allocatable())
                || exceedsBand(before.added().largestNode(), now.added().largestNode(), now.allocatable());
    }

    private boolean exceedsBand(Resources before, Resources now, Resources allocatable) {
        return exceedsBand(before.cpuMillis(), now.cpuMillis(), allocatable.cpuMillis(), SMALL.cpuMillis())
                || exceedsBand(before.memoryBytes(), now.memoryBytes(), allocatable.memoryBytes(), SMALL.memoryBytes())
                || exceedsBand(
                        before.storageBytes(), now.storageBytes(), allocatable.storageBytes(), SMALL.storageBytes())
                || exceedsBand(before.pods(), now.pods(), allocatable.pods(), SMALL.pods());
    }

    private boolean exceedsBand(long before, long now, long allocatable, long small) {
        return before != now
                && ((before > 0) != (now > 0)
                        || (double) Math.abs(now - before) > Math.min(band * (double) allocatable, (double) small));
    }
}
