package io.qonnect.testbed.simulation.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private static final Hardware NODE = new Hardware(10, 40, 100, 5);
    private static final TrueComponent WEB = component("web", new TrueComponent.Calls("store", 1, 4));
    private static final TrueComponent STORE = component("store", null);

    private final World world = new World(new Scenario(
            1,
            7200,
            60,
            List.of(cluster("own", false, 0.01), cluster("rent", true, 0.05)),
            List.of(new TrueApplication("shop", Goal.cost, false, List.of(WEB, STORE))),
            false,
            0,
            null));
    private final Ledger ledger = new Ledger(world);

    /** Two pods of one core draw (0.2 x 100 + 2 x 5) W x 1.5 = 45 W, and have a fifth of a node of 0.30 EUR/h. */
    @Test
    void countsElectricityOnlyOnOwnedNodesAndTrafficAtTheSender() {
        world.setRunning(WEB, "own", true);
        world.setRunning(STORE, "rent", true);

        ledger.count(3600);

        assertIs(ledger.used("shop"), new Amounts(0.06 + 0.045 * 0.2 + 0.06 + 1 * 0.01 + 4 * 0.05, 0.09, 27, 5));
    }

    @Test
    void countsBothCopiesOfAMoveButOneForStaying() {
        world.setRunning(WEB, "rent", true);
        world.setRunning(STORE, "rent", true);
        world.setRunning(WEB, "own", true);

        ledger.count(3600);

        assertIs(ledger.used("shop"), new Amounts(0.189, 0.135, 40.5, 0));
        assertIs(ledger.staying("shop"), new Amounts(0.12, 0.09, 27, 0));
    }

    @Test
    void sharesNoCodeWithTheProduct() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/main/java/io/qonnect/testbed/simulation/truth"))) {
            assertThat(files.toList())
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(
                                    Files.readString(file).replace("package " + Ledger.class.getPackageName(), ""))
                            .as("%s", file)
                            .doesNotContain("io.qonnect"));
        }
    }

    private static void assertIs(Amounts actual, Amounts expected) {
        assertThat(new double[] {actual.euros(), actual.kilowattHours(), actual.grams(), actual.gigabytes()})
                .containsExactly(
                        new double[] {expected.euros(), expected.kilowattHours(), expected.grams(), expected.gigabytes()
                        },
                        within(1e-9));
    }

    private static TrueComponent component(String name, TrueComponent.@Nullable Calls calls) {
        return new TrueComponent(
                "shop", name, 1, 1, TrueComponent.Scaling.fixed, StepCurve.constant(2), false, null, calls);
    }

    private static TrueCluster cluster(String name, boolean rented, double egressPrice) {
        TruePool pool = new TruePool(TruePool.Kind.onDemand, 1, false, StepCurve.constant(0.02), StepCurve.constant(0));
        return new TrueCluster(
                name,
                rented,
                NODE,
                1.5,
                List.of(pool),
                StepCurve.constant(0.2),
                StepCurve.constant(300),
                egressPrice,
                new TrueCluster.Meter(TrueCluster.MeterKind.declared, 60, 0, 0),
                new TrueCluster.Bill(TrueCluster.Tariff.perNode, Currency.EUR, Currency.EUR));
    }
}
