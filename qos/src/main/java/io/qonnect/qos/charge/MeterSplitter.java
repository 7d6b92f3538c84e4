package io.qonnect.qos.charge;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ValueTrend;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Splits the measured power of a node, which includes the present load, into idle power and power at work. A cluster whose meter was seen at different loads has its own watts per core. For any other meter, work is taken to have the same share of a full node's power as in the other clusters.
 *
 * <p>The formulas read the spare CPU instead of the load, so that they rise with every input. Scoring relies on this when it asks for the best and the worst recent case.
 */
final class MeterSplitter {
    /** The largest share of a full node's power that is taken for work when the meter's own share is not known. */
    private static final double MAX_BORROWED_SHARE = 0.99;
    /** The share of a full node's power that work may have in a server: the idle server draws a fifth. */
    private static final double PLAUSIBLE_SHARE = 0.8;

    /** The {@link #uncertainty} up to which a cluster's share of work is used for others. If all are less certain, the most certain one is used. */
    private static final double CERTAIN_ENOUGH = 0.1;

    /** The median share of work in a full node's power; NaN = no cluster has one. */
    private final double usualWorkShare;

    MeterSplitter(List<ClusterProfile> candidates) {
        List<ClusterProfile> split = candidates.stream()
                .filter(cluster -> Double.isFinite(workShare(cluster)))
                .toList();
        double lendsUpTo = Math.max(
                CERTAIN_ENOUGH,
                split.stream().mapToDouble(MeterSplitter::uncertainty).min().orElse(0));
        double[] known = split.stream()
                .filter(cluster -> uncertainty(cluster) <= lendsUpTo)
                .mapToDouble(MeterSplitter::workShare)
                .sorted()
                .toArray();
        usualWorkShare = known.length == 0 ? Double.NaN : Math.min(MAX_BORROWED_SHARE, known[known.length / 2]);
    }

    /** Returns the watts of a demand; empty = the cluster's power is not measured under a known load. */
    Optional<ChargeFormula> watts(ClusterProfile cluster, NodeUse use) {
        Fact meter = cluster.fact(Metric.POWER);
        Fact spare = cluster.fact(Metric.SPARE_CPU);
        if (!meter.isReading() || !spare.isUsable() || Double.isNaN(use.nodeCores())) {
            return Optional.empty();
        }
        Formula busyCores = valueOf -> Math.max(0, use.nodeCores() - valueOf.applyAsDouble(spare) / 1000);
        Fact core = cluster.fact(Metric.CORE_POWER);
        double negligible = use.share() * Metric.negligible(Metric.POWER.id());
        if (isOwn(core)) {
            Formula idle = valueOf -> use.share()
                    * Math.max(
                            0, valueOf.applyAsDouble(meter) - valueOf.applyAsDouble(core) * busyCores.apply(valueOf));
            return Optional.of(new ChargeFormula(
                    Map.of(Metric.POWER.id(), meter, Metric.CORE_POWER.id(), core, Metric.SPARE_CPU.id(), spare),
                    false,
                    meter.unit(),
                    valueOf -> idle.apply(valueOf) + use.cores() * valueOf.applyAsDouble(core),
                    idle,
                    negligible,
                    null));
        }
        if (Double.isNaN(usualWorkShare)) {
            Formula all = valueOf -> use.share() * valueOf.applyAsDouble(meter);
            return Optional.of(new ChargeFormula(
                    Map.of(Metric.POWER.id(), meter),
                    false,
                    meter.unit(),
                    all,
                    all,
                    negligible,
                    ownLoad(meter, spare, busyCores.now(), use, 0)));
        }
        Formula full = valueOf ->
                valueOf.applyAsDouble(meter) / drawn(usualWorkShare, busyCores.apply(valueOf) / use.nodeCores());
        Formula idle = valueOf -> use.share() * (1 - usualWorkShare) * full.apply(valueOf);
        return Optional.of(new ChargeFormula(
                Map.of(Metric.POWER.id(), meter, Metric.SPARE_CPU.id(), spare),
                true,
                meter.unit(),
                valueOf -> idle.apply(valueOf) + use.cores() / use.nodeCores() * usualWorkShare * full.apply(valueOf),
                idle,
                negligible,
                ownLoad(meter, spare, busyCores.now(), use, usualWorkShare)));
    }

    /**
     * Returns how much of a meter's value a demand may cause, beyond what {@code countedShare} already takes off. Just after a change of load, the demand may explain everything.
     */
    private static ChargeFormula.OwnLoad ownLoad(
            Fact meter, Fact spare, double busyCores, NodeUse use, double countedShare) {
        ValueTrend trend = spare.course();
        boolean changing =
                trend != null && trend.recent().high() > trend.recent().low();
        double workShare = changing ? MAX_BORROWED_SHARE : PLAUSIBLE_SHARE;
        double load = busyCores / use.nodeCores();
        double without = Math.max(0, load - use.clusterShare());
        return new ChargeFormula.OwnLoad(
                meter,
                load,
                without,
                lower -> Math.min(
                        1,
                        drawn(workShare, lower)
                                / drawn(workShare, load)
                                * drawn(countedShare, load)
                                / drawn(countedShare, lower)));
    }

    /** Returns the share of its full power that a node draws at a load from 0 to 1. */
    private static double drawn(double workShare, double load) {
        return 1 - workShare + workShare * load;
    }

    private static boolean isOwn(Fact core) {
        return core.isUsable() && !core.isEstimate();
    }

    /** Returns the share of work in the power of a full node of a cluster; NaN = not known. */
    private static double workShare(ClusterProfile cluster) {
        Fact core = cluster.fact(Metric.CORE_POWER);
        if (!isOwn(core)) {
            return Double.NaN;
        }
        double perCore = Objects.requireNonNull(core.value());
        double work = perCore * NodeUse.nodeMillicores(cluster) / 1000;
        Fact idle = cluster.fact(Metric.IDLE_POWER);
        double full = isOwn(idle)
                ? valueOf(idle) + work
                : valueOf(cluster.fact(Metric.POWER)) + perCore * valueOf(cluster.fact(Metric.SPARE_CPU)) / 1000;
        return work / full;
    }

    private static double valueOf(Fact fact) {
        return Objects.requireNonNullElse(fact.value(), Double.NaN);
    }

    /** Returns the width of the range of a cluster's watts per core, as a share of the range's upper end. */
    private static double uncertainty(ClusterProfile cluster) {
        ValueTrend trend = cluster.fact(Metric.CORE_POWER).course();
        return trend == null || trend.recent().high() <= 0
                ? 0
                : 1 - trend.recent().low() / trend.recent().high();
    }
}
