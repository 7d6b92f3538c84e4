package io.qonnect.it.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.testbed.federation.LocalHubCluster;
import io.qonnect.testbed.process.Folders;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Creates a thousand resources at once. The times are only printed; the test asserts only the number of writes while
 * nothing changes.
 */
@OnFleet
@Tag("slow")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class HubLoadIT {
    private static final int COUNT = 1_000;
    private static final int NAMESPACES = 10;

    /**
     * The time for which writes are counted while nothing changes. It covers two of the gateway's resyncs, each of
     * which rechecks every resource.
     */
    private static final Duration REST = Duration.ofSeconds(65);

    @Test
    void mirrorsAThousandResourcesAndThenWritesNothing(@TempDir Path folder) throws InterruptedException {
        try (TestHub hub = new TestHub(folder)) {
            hub.startGateway();
            List<String> namespaces = IntStream.range(0, NAMESPACES)
                    .mapToObj(number -> "hub-load-" + number)
                    .toList();
            namespaces.forEach(hub::createNamespace);
            long begun = System.nanoTime();

            IntStream.range(0, COUNT)
                    .parallel()
                    .forEach(number ->
                            hub.create(TestHub.resource(namespaces.get(number % NAMESPACES), "app-" + number, "1")));
            say("stored", begun);
            awaitAll(hub, reason -> !reason.isEmpty());
            say("in Kafka, with a status", begun);
            awaitAll(hub, "Serving"::equals);
            say("Ready", begun);

            long writes = writes(hub);
            System.out.println("[hub] " + writes + " writes of the gateway");
            await().during(REST)
                    .atMost(REST.plusSeconds(30))
                    .pollInterval(Duration.ofSeconds(5))
                    .untilAsserted(() -> assertThat(writes(hub)).isEqualTo(writes));
            hub.stopGateway();
            namespaces.forEach(hub::end);
        }
    }

    private static void awaitAll(TestHub hub, Predicate<String> reason) {
        await().atMost(Duration.ofMinutes(12))
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> hub.api.list(LocalHubCluster.APPLICATIONS, null, null).stream()
                                .map(TestHub::reason)
                                .filter(reason)
                                .count()
                        == COUNT);
    }

    /** Counts the gateway's writes to Application resources. Writes to its Lease and Events are not counted. */
    private static long writes(TestHub hub) {
        return Folders.read(hub.local.cluster().auditLog())
                .lines()
                .filter(line -> line.contains("\"verb\":\"patch\"") && line.contains("\"resource\":\"applications\""))
                .count();
    }

    private static void say(String what, long begun) {
        System.out.printf(
                Locale.ROOT,
                "[hub] %d resources are %s after %.0f s, load %.0f%n",
                COUNT,
                what,
                (System.nanoTime() - begun) / 1e9,
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }
}
