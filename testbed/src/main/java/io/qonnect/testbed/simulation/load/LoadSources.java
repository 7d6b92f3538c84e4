package io.qonnect.testbed.simulation.load;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.simulation.controlplane.ModelledControlPlane;
import io.qonnect.testbed.simulation.truth.Currency;
import io.qonnect.testbed.simulation.truth.TrueCluster;
import io.qonnect.testbed.simulation.truth.TruePool;
import io.qonnect.testbed.simulation.truth.World;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Publishes the readings of one {@link TrueCluster}: its meter, its prices in their currencies, and its carbon intensity. */
final class LoadSources {
    private static final long HOUR = 3600;
    private static final long DAY = 24 * HOUR;

    private final TrueCluster cluster;
    private final World world;
    private final ModelledControlPlane plane;
    private final SplittableRandom random;
    /** The true power of a node at each of the last ticks, back to the one that the meter shows now. */
    private final Deque<Double> watts = new ArrayDeque<>();

    LoadSources(TrueCluster cluster, World world, ModelledControlPlane plane) {
        this.cluster = cluster;
        this.world = world;
        this.plane = plane;
        this.random = new SplittableRandom(
                world.scenario().seed() * 31 + cluster.name().hashCode());
    }

    void publish() {
        long second = world.second();
        boolean announces = world.scenario().announcesPrices();
        if (second % DAY == 0) {
            publishRates();
            if (announces) {
                announcePrices();
            }
        }
        long period = announces ? HOUR : HOUR / 6;
        if (second % period == 0) {
            send(measurement("carbon.intensity", cluster.carbon().at(second), "g/kWh", period));
            Currency currency = cluster.bill().ofElectricity();
            if (!announces) {
                send(measurement(
                        "energy.price",
                        cluster.energyPrice().at(second) / currency.euros(),
                        currency + "/kWh",
                        period));
            }
            cluster.pools().forEach(pool -> publishPrices(pool, period));
        }
        measurePower();
    }

    private void publishRates() {
        Stream.of(cluster.bill().ofNodes(), cluster.bill().ofElectricity())
                .distinct()
                .filter(currency -> currency != Currency.EUR)
                .forEach(currency -> send(measurement("exchange.rate", currency.euros(), "EUR/" + currency, DAY)));
    }

    private void announcePrices() {
        Currency currency = cluster.bill().ofElectricity();
        ObjectNode reading = reading("energy.price", currency + "/kWh");
        ArrayNode values = reading.putArray("values");
        for (long ahead = 0; ahead < 36 * HOUR; ahead += HOUR) {
            values.addObject()
                    .put("from", plane.now().plusSeconds(ahead).toString())
                    .put("validFor", "1h")
                    .put("value", cluster.energyPrice().at(world.second() + ahead) / currency.euros());
        }
        send(reading);
    }

    private void publishPrices(TruePool pool, long period) {
        long second = world.second();
        Map<String, Double> prices = switch (cluster.bill().tariff()) {
            case none -> Map.of();
            case perNode -> Map.of("cost.node", pool.nodePrice(cluster.node(), second));
            case perPart -> Map.of("cost.core", pool.corePrice().at(second), "cost.memory", pool.memoryPrice(second));
        };
        Currency currency = cluster.bill().ofNodes();
        new TreeMap<>(prices).forEach((metric, euros) -> {
            ObjectNode reading = measurement(metric, euros / currency.euros(), currency + "/h", period);
            if (cluster.pools().size() > 1) {
                DocumentFactory.labels(pool).forEach(reading.putObject("nodes")::put);
            }
            send(reading);
        });
    }

    private void measurePower() {
        TrueCluster.Meter meter = cluster.meter();
        watts.addLast(world.wattsPerNode(cluster));
        if (watts.size() > 1 + meter.lagSeconds() / world.scenario().tickSeconds()) {
            watts.removeFirst();
        }
        if (world.second() % meter.periodSeconds() != 0 || world.scenario().isDown(cluster.name(), world.second())) {
            return;
        }
        switch (meter.kind()) {
            case declared -> {}
            case wholeNode -> measureWatts("power.node", watts.getFirst());
            case twoParts -> {
                measureWatts("power.idle", cluster.node().idleWatts());
                measureWatts("power.core", cluster.node().coreWatts());
            }
        }
    }

    private void measureWatts(String metric, double value) {
        TrueCluster.Meter meter = cluster.meter();
        send(measurement(metric, value * (1 + meter.noise() * random.nextDouble(-1, 1)), "W", meter.periodSeconds()));
    }

    private ObjectNode measurement(String metric, double value, String unit, long periodSeconds) {
        return reading(metric, unit).put("value", value).put("validFor", 3 * periodSeconds + "s");
    }

    private ObjectNode reading(String metric, String unit) {
        return Json.mapper()
                .createObjectNode()
                .put("cluster", cluster.name())
                .put("metric", metric)
                .put("unit", unit)
                .put("source", "site");
    }

    private void send(ObjectNode reading) {
        plane.reading(plane.now(), Json.bytes(reading));
    }
}
