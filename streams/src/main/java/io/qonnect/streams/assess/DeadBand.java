package io.qonnect.streams.assess;

import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Course;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.FactState;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a profile differs enough from the last published one to be published. Any change counts, except that
 * a measurement or reading must change by more than the band. For capacity, the band is a share of the allocatable amount,
 * limited to {@link #SMALL}; a change from or to nothing free always counts, and a smaller increase counts after {@link
 * #OPEN_FOR}. Sequences and times of observation are ignored.
 */
final class DeadBand {
    /** Upper limit for an ignored capacity change: 50 millicores, 64 MiB of memory, 256 MiB of storage, 4 pods. */
    static final Resources SMALL = new Resources(50, 64L << 20, 256L << 20, 4);

    /**
     * How long a small increase of free capacity must last. Without the delay, every pod that ends would publish a
     * profile.
     */
    static final Duration OPEN_FOR = Duration.ofSeconds(5);

    /** A reading that repeats its value is published again after this time, so that people see its true age. */
    private static final Duration AGE = Duration.ofMinutes(1);

    private final double band;

    DeadBand(double band) {
        this.band = band;
    }

    boolean isNews(ClusterProfile before, ClusterProfile now) {
        return !before.traits().equals(now.traits())
                || !before.incarnation().equals(now.incarnation())
                || facts(before.facts(), now.facts())
                || capacity(before.capacity(), now.capacity());
    }

    /** Whether more of any resource is free than before, however little: a pending pod may need just that. */
    static boolean opens(Capacity before, Capacity now) {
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
                || !Objects.equals(before.problem(), now.problem())) {
            return true;
        }
        Double a = before.value();
        Double b = now.value();
        if (a == null
                || b == null
                || !(now.source().equals(FactFold.MEASURED) || now.isReading())
                || now.state() != FactState.Fresh) {
            return !Objects.equals(a, b);
        }
        return strays(metric, a, b)
                || (now.isReading() && (isOld(before, now) || course(metric, before.course(), now.course())));
    }

    private boolean hidden(String metric, @Nullable Fact before, @Nullable Fact now) {
        return (before == null || now == null) ? !Objects.equals(before, now) : fact(metric, before, now);
    }

    private static boolean isOld(Fact before, Fact now) {
        Instant shown = before.observedAt();
        Instant heard = now.observedAt();
        return shown != null && heard != null && shown.plus(AGE).isBefore(heard);
    }

    /** A forecast from the past week follows the present value, so only its times are compared. */
    private boolean course(String metric, @Nullable Course before, @Nullable Course now) {
        if (before == null || now == null) {
            return !Objects.equals(before, now);
        }
        boolean steps = now.outlook() == Course.Outlook.PastWeek
                ? !times(before).equals(times(now))
                : !before.steps().equals(now.steps());
        return steps
                || (before.unconfirmed() == null) != (now.unconfirmed() == null)
                || strays(metric, before.recent(), now.recent())
                || strays(metric, before.lately(), now.lately());
    }

    private static List<Instant> times(Course course) {
        return course.steps().stream().map(Course.Step::from).toList();
    }

    private boolean strays(String metric, Course.Range before, Course.Range now) {
        return strays(metric, before.low(), now.low()) || strays(metric, before.high(), now.high());
    }

    private boolean strays(String metric, double before, double now) {
        return Math.abs(now - before) > band * Math.max(Math.abs(before), Metric.negligible(metric));
    }

    private boolean capacity(Capacity before, Capacity now) {
        return before.nodes() != now.nodes()
                || strays(before.allocatable(), now.allocatable(), now.allocatable())
                || strays(before.free(), now.free(), now.allocatable())
                || strays(before.largestNodeFree(), now.largestNodeFree(), now.allocatable())
                || (before.growth() == null) != (now.growth() == null)
                || strays(before.added().sum(), now.added().sum(), now.allocatable())
                || strays(before.added().largestNode(), now.added().largestNode(), now.allocatable());
    }

    private boolean strays(Resources before, Resources now, Resources allocatable) {
        return strays(before.cpuMillis(), now.cpuMillis(), allocatable.cpuMillis(), SMALL.cpuMillis())
                || strays(before.memoryBytes(), now.memoryBytes(), allocatable.memoryBytes(), SMALL.memoryBytes())
                || strays(before.storageBytes(), now.storageBytes(), allocatable.storageBytes(), SMALL.storageBytes())
                || strays(before.pods(), now.pods(), allocatable.pods(), SMALL.pods());
    }

    private boolean strays(long before, long now, long allocatable, long small) {
        return before != now
                && ((before > 0) != (now > 0)
                        || (double) Math.abs(now - before) > Math.min(band * (double) allocatable, (double) small));
    }
}
