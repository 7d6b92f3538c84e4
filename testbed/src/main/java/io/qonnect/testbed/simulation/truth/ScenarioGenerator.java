package io.qonnect.testbed.simulation.truth;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Draws federations and their applications from a seed. */
public final class ScenarioGenerator {
    private static final long MINUTE = 60;
    private static final long HOUR = 3600;
    private static final long DAY = 24 * HOUR;

    private final SplittableRandom random;
    private final long seconds;
    /** Whether values follow the hours of a day. Otherwise they change every few minutes, so that a short run sees changes. */
    private final boolean daily;

    private ScenarioGenerator(long seed, long seconds, boolean daily) {
        this.random = new SplittableRandom(seed);
        this.seconds = seconds;
        this.daily = daily;
    }

    /** Returns 90 minutes in fine steps. In a third of the runs all clusters are alike, so that no move has a gain. */
    public static Scenario underLoad(long seed) {
        ScenarioGenerator draw = new ScenarioGenerator(seed, 90 * MINUTE, false);
        List<TrueCluster> clusters = draw.clusters(draw.random.nextInt(2, 5));
        if (draw.chance(1.0 / 3)) {
            TrueCluster model = clusters.get(0);
            clusters = clusters.stream()
                    .map(cluster -> draw.twin(model, cluster.name()))
                    .toList();
        }
        return new Scenario(
                seed,
                draw.seconds,
                10,
                clusters,
                draw.applications(draw.random.nextInt(1, 4), clusters),
                false,
                10 * draw.random.nextLong(1, draw.seconds / 10),
                null);
    }

    /** Returns whole days in steps of five minutes, with traffic between components, and with one drain or one lost cluster. */
    public static Scenario ofDays(long seed, int days) {
        ScenarioGenerator draw = new ScenarioGenerator(seed, days * DAY, true);
        List<TrueCluster> clusters = draw.clusters(draw.random.nextInt(3, 6));
        long from = HOUR * draw.random.nextLong(2, draw.seconds / HOUR - 8);
        // components are pinned only to the first cluster, which therefore stays
        Scenario.Absence absence = new Scenario.Absence(
                clusters.get(draw.random.nextInt(1, clusters.size())).name(),
                draw.chance(0.5),
                from,
                from + HOUR * draw.random.nextInt(2, 7));
        return new Scenario(
                seed,
                draw.seconds,
                300,
                clusters,
                draw.applications(draw.random.nextInt(3, 5), clusters),
                true,
                300 * draw.random.nextLong(2, draw.seconds / 300),
                absence);
    }

    private List<TrueCluster> clusters(int count) {
        double rentedShare = pick(0.0, 0.5, 0.5, 1.0);
        // without a price for owned nodes, their electricity would always beat any rent
        boolean pricesOwnedNodes = rentedShare > 0 ? chance(0.8) : chance(0.3);
        return IntStream.range(0, count)
                .mapToObj(i -> cluster("site-" + (char) ('a' + i), chance(rentedShare), pricesOwnedNodes))
                .toList();
    }

    private TrueCluster cluster(String name, boolean rented, boolean pricesOwnedNodes) {
        int cores = pick(16, 32, 48);
        Hardware node =
                new Hardware(cores, cores * pick(2, 4), cores * random.nextDouble(2, 5), random.nextDouble(3, 8));
        TrueCluster.Tariff tariff = rented || pricesOwnedNodes
                ? pick(TrueCluster.Tariff.perNode, TrueCluster.Tariff.perPart)
                : TrueCluster.Tariff.none;
        TrueCluster.Bill bill = new TrueCluster.Bill(tariff, pick(Currency.values()), pick(Currency.values()));
        return new TrueCluster(
                name,
                rented,
                node,
                random.nextDouble(1.1, 1.7),
                pools(rented, node),
                grid(0.06, 0.2, 0.9),
                grid(110, 400, 0.5),
                rented ? random.nextDouble(0.01, 0.09) : random.nextDouble(0.002, 0.01),
                meter(),
                bill);
    }

    private TrueCluster twin(TrueCluster model, String name) {
        List<TruePool> pools = model.pools().stream()
                .map(pool -> new TruePool(
                        pool.kind(),
                        pool.minNodes(),
                        pool.grows(),
                        pool.corePrice(),
                        otherCores(model.node().cores())))
                .toList();
        return new TrueCluster(
                name,
                model.rented(),
                model.node(),
                model.pue(),
                pools,
                model.energyPrice(),
                model.carbon(),
                model.egressPrice(),
                chance(0.5) ? model.meter() : meter(),
                model.bill());
    }

    private TrueCluster.Meter meter() {
        TrueCluster.MeterKind kind = pick(
                TrueCluster.MeterKind.declared,
                TrueCluster.MeterKind.twoParts,
                TrueCluster.MeterKind.wholeNode,
                TrueCluster.MeterKind.wholeNode);
        return new TrueCluster.Meter(
                kind,
                !daily ? pick(20, 30, 60) : kind == TrueCluster.MeterKind.wholeNode ? 300 : 1800,
                pick(0, 20, 40, 60),
                pick(0.0, 0.01, 0.02));
    }

    private List<TruePool> pools(boolean rented, Hardware node) {
        double price = random.nextDouble(0.02, 0.035);
        List<TruePool> pools = new ArrayList<>();
        // a pool that does not grow has 96 cores, which is room for all applications
        pools.add(new TruePool(
                TruePool.Kind.onDemand,
                rented ? 1 : 96 / node.cores(),
                rented,
                rented && daily
                        ? StepCurve.of(seconds, 6 * HOUR, at -> price * random.nextDouble(0.85, 1.15))
                        : StepCurve.constant(price),
                otherCores(node.cores())));
        // QONNECT cannot know in which of two pools a pod runs, so only the short runs leave the choice open
        if (rented && !daily && chance(0.5)) {
            pools.add(new TruePool(
                    TruePool.Kind.otherType,
                    1,
                    true,
                    StepCurve.constant(price * random.nextDouble(1.3, 2.5)),
                    otherCores(node.cores())));
        }
        if (rented && chance(0.6)) {
            pools.add(new TruePool(
                    TruePool.Kind.spot,
                    1,
                    true,
                    StepCurve.constant(price * random.nextDouble(0.3, 0.6)),
                    otherCores(node.cores())));
        }
        if (rented && chance(0.4)) {
            pools.add(new TruePool(
                    TruePool.Kind.gpu,
                    1,
                    true,
                    StepCurve.constant(price * random.nextDouble(5, 20)),
                    otherCores(node.cores())));
        }
        return pools;
    }

    private StepCurve otherCores(int nodeCores) {
        double most = Math.min(32, 1.5 * nodeCores);
        // over days the load always changes, because a meter of whole nodes could otherwise not be split into its parts
        return !daily && chance(0.3)
                ? StepCurve.constant(random.nextInt(8))
                : StepCurve.of(
                        seconds,
                        daily ? 3 * HOUR : MINUTE * pick(7, 11, 17),
                        at -> Math.floor(random.nextDouble(most)));
    }

    /** Returns a price or a carbon intensity. Over a day, the value swings around its level by the share {@code swing}. */
    private StepCurve grid(double low, double high, double swing) {
        double level = random.nextDouble(low, high);
        if (!daily) {
            return chance(0.5)
                    ? StepCurve.constant(level)
                    : StepCurve.of(seconds, 30 * MINUTE, at -> random.nextDouble(low, high));
        }
        double phase = random.nextDouble(0.5);
        StepCurve weather = StepCurve.of(seconds + 2 * DAY, DAY, at -> random.nextDouble(0.8, 1.2));
        return StepCurve.of(
                seconds + 2 * DAY,
                HOUR,
                at -> level * (weather.at(at) + swing * wave(at, phase) + random.nextDouble(-0.05, 0.05)));
    }

    private List<TrueApplication> applications(int count, List<TrueCluster> clusters) {
        List<TrueApplication> applications = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String name = "shop-" + (i + 1);
            boolean calls = daily && (i == 0 || chance(0.4));
            List<TrueComponent> components = new ArrayList<>();
            components.add(component(name, "web", null, calls ? calls("store") : null));
            if (calls) {
                components.add(
                        component(name, "store", chance(0.6) ? clusters.get(0).name() : null, null));
            }
            applications.add(new TrueApplication(
                    name, daily && i < 2 ? Goal.cost : pick(Goal.values()), !daily && chance(0.2), components));
        }
        return applications;
    }

    private TrueComponent component(
            String application, String name, @Nullable String pinnedTo, TrueComponent.@Nullable Calls calls) {
        TrueComponent.Scaling scaling = pick(TrueComponent.Scaling.values());
        double cores = daily ? pick(0.25, 0.5, 1.0) : pick(0.5, 1.0, 2.0, 3.0);

        return new TrueComponent(
                application,
                name,
                cores,
                cores * pick(1, 2, 3),
                scaling,
                pods(scaling),
                !daily && chance(0.5),
                pinnedTo,
                calls);
    }

    private StepCurve pods(TrueComponent.Scaling scaling) {
        if (scaling == TrueComponent.Scaling.fixed) {
            return StepCurve.constant(random.nextInt(1, 6));
        }
        int least = scaling == TrueComponent.Scaling.sleeps ? 0 : 1;
        double phase = random.nextDouble();
        return daily
                ? StepCurve.of(
                        seconds,
                        2 * HOUR,
                        at -> Math.max(least, Math.round(2 + 3 * wave(at, phase) + random.nextDouble(-1, 1))))
                : StepCurve.of(seconds, MINUTE * pick(9, 14, 23), at -> random.nextInt(least, 6));
    }

    private static double wave(long second, double phase) {
        return StrictMath.sin(2 * Math.PI * ((double) second / DAY + phase));
    }

    private boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private TrueComponent.Calls calls(String target) {
        double responses = pick(0.02, 0.2, 2.0) * random.nextDouble(1, 2);
        return new TrueComponent.Calls(target, responses * random.nextDouble(0.1, 1), responses);
    }
}
