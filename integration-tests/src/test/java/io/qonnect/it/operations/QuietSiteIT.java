package io.qonnect.it.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.real.NeedsRealNodes;
import io.qonnect.testbed.federation.Distribution;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Counts the bytes of an idle site beside those of a release without quiet sites, and keeps a site on a bad line for half an hour. */
@NeedsRealNodes
@Tag("slow")
class QuietSiteIT {
    @Test
    @Timeout(value = 50, unit = TimeUnit.MINUTES)
    void costsLittleAndStaysInReach(@TempDir Path folder) throws IOException {
        Distribution released = new Release(Path.of("../cli/src/test/released/e302bfdc")).build();
        try (SiteNetwork network = new SiteNetwork(folder);
                PacketRelay usual = new PacketRelay(Duration.ZERO, 0);
                PacketRelay quiet = new PacketRelay(Duration.ZERO, 0);
                PacketRelay mobile = new PacketRelay(Duration.ofMillis(300), 0.02);
                ShopFederation shops =
                        new ShopFederation(folder, List.of("usual", "quiet", "mobile"), network.kafka())) {
            network.startAgent(shops, "usual", released, usual);
            network.startAgent(shops, "quiet", Distribution.find(), quiet);
            network.startAgent(shops, "mobile", Distribution.find(), mobile);
            shops.awaitReady();
            shops.serve(ShopFederation.till("shop", 1));
            assertHeard(shops, Duration.ofSeconds(30));
            System.out.printf(
                    "[sites] start: usual %d B, quiet %d B, mobile %d B%n",
                    usual.takeBytes(), quiet.takeBytes(), mobile.takeBytes());

            for (int window = 0; window < 3; window++) {
                assertHeard(shops, Duration.ofMinutes(10));
                long ofUsual = usual.takeBytes();
                long ofQuiet = quiet.takeBytes();
                System.out.printf(
                        "[sites] ten minutes: usual %d B, quiet %d B, mobile %d B%n",
                        ofUsual, ofQuiet, mobile.takeBytes());
                assertThat(ofQuiet).isPositive().isLessThanOrEqualTo(ofUsual / 20);
            }

            System.out.println(shops.serve(ShopFederation.till("shop", 2)));
            Operator.eventually(
                    () -> assertThat(shops.images("shop")).hasSize(3).containsOnly("till:2"));
        }
    }

    private static void assertHeard(ShopFederation shops, Duration time) {
        Awaitility.await()
                .during(time)
                .atMost(time.plusMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInterval(time.dividedBy(3))
                .untilAsserted(() -> assertThat(shops.run("events"))
                        .contains("shop")
                        .doesNotContain("mobile has sent no heartbeats", "quiet has sent no heartbeats"));
    }
}
