package io.qonnect.streams.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.record.UnreadableRecordException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A component of one core, in clusters of four whose meters follow the load. The component must never flee its own load. */
class OwnLoadTest {
    private static final String ENERGY = "algorithm: Proportional, weights: {energy: 1}";

    private final SignalFixture world = new SignalFixture();
    private final Map<String, Meter> meters = new TreeMap<>();
    private final Random random = new Random(7);
    private double noise;

    /** A meter that shows the mean of the last minute. */
    private static final class Meter {
        final double idle;
        final double perCore;
        final Deque<Double> lastMinute = new ArrayDeque<>();
        double load;

        Meter(double idle, double perCore) {
            this.idle = idle;
            this.perCore = perCore;
        }

        double read() {
            lastMinute.add(idle + perCore * load);
            if (lastMinute.size() > 4) {
                lastMinute.remove();
            }
            return lastMinute.stream().mapToDouble(watts -> watts).average().orElseThrow();
        }
    }

    private void cluster(String name, double idle, double perCore) {
        world.cluster(name, "carbon.intensity: 300 g/kWh, energy.price: 0.2 EUR/kWh");
        meters.put(name, new Meter(idle, perCore));
    }

    private void load(String name, double cores) {
        Objects.requireNonNull(meters.get(name)).load = cores;
        world.load(name, cores);
    }

    private void run(int minutes) {
        for (int i = 0; i < minutes * 4; i++) {
            meters.forEach((name, meter) ->
                    world.measure(name, "power.node", meter.read() * (1 + noise * random.nextGaussian()) + " W"));
            world.pass(Duration.ofSeconds(15));
        }
    }

    private void start(String qos) {
        run(3);
        world.wish(qos);
        world.place("a", 10);
        load("a", 1);
    }

    @ParameterizedTest
    @CsvSource({"energy, 100, 20", "energy, 10, 30", "energy, 200, 2", "carbon, 100, 60", "cost, 100, 60"})
    void staysBetweenEqualClusters(String objective, double idle, double perCore) {
        cluster("a", idle, perCore);
        cluster("b", idle, perCore);
        start("algorithm: Proportional, weights: {" + objective + ": 1}");
        run(30);
        assertThat(world.everOffered()).isEmpty();
        assertThat(world.charge("a").total().wattHours()).isCloseTo(idle / 4 + perCore, within(0.1));
        assertThat(world.charge("b").total().wattHours()).isCloseTo(idle / 4 + perCore, within(0.1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Borda", "WeightedSum", "TOPSIS"})
    void staysUnderTheOtherAlgorithms(String algorithm) {
        cluster("a", 100, 40);
        cluster("b", 100, 40);
        start("algorithm: " + algorithm + ", weights: {energy: 1}");
        run(20);
        assertThat(world.everOffered()).isEmpty();
    }

    @Test
    void staysUnderNoisyMeters() {
        noise = 0.02;
        cluster("a", 100, 40);
        cluster("b", 100, 40);
        start(ENERGY);
        run(60);
        assertThat(world.everOffered()).isEmpty();
    }

    @Test
    void staysWhenTheMeterStartsAfterTheComponent() {
        cluster("a", 100, 40);
        cluster("b", 100, 40);
        world.wish(ENERGY);
        world.place("a", 10);
        load("a", 1);
        run(20);
        assertThat(world.everOffered()).isEmpty();
    }

    @Test
    void isNotChargedForTheLoadOfOthers() {
        cluster("a", 100, 40);
        cluster("b", 100, 40);
        start(ENERGY);
        run(10);
        load("a", 3.5);
        run(10);
        load("b", 1);
        run(10);
        load("b", 0);
        run(10);
        assertThat(world.everOffered()).isEmpty();
    }

    @Test
    void keepsTheFitOverARestart() throws UnreadableRecordException {
        cluster("a", 10, 30);
        cluster("b", 10, 30);
        start(ENERGY);
        run(10);
        world.restart();
        run(10);
        assertThat(world.fact("a", "power.core").value()).isCloseTo(30, within(0.1));
        assertThat(world.everOffered()).isEmpty();
    }

    @Test
    void movesOnceToAClusterThatNeedsLessPerCore() {
        cluster("a", 40, 40);
        cluster("b", 40, 28);
        load("b", 2);
        run(3);
        load("b", 1);
        run(3);
        start(ENERGY);
        run(5);
        assertThat(world.offered()).containsExactly("b");
        world.place("b", 10);
        load("a", 0);
        load("b", 2);
        world.sheets.subList(0, world.sheets.size() - 1).clear();
        run(20);
        assertThat(world.everOffered()).isEmpty();
    }

    @Test
    void followsAMeterThatRisesForAnotherReason() {
        cluster("a", 100, 20);
        cluster("b", 100, 20);
        start(ENERGY);
        run(10);
        Meter hotter = new Meter(160, 20);
        hotter.load = 1;
        meters.put("a", hotter);
        run(4);
        assertThat(world.offered()).containsExactly("b");
    }
}
