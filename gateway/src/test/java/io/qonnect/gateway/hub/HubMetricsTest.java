package io.qonnect.gateway.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HubMetricsTest {
    private final InMemoryHub hub = new InMemoryHub();
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final HubMetrics metrics = new HubMetrics(
            registry,
            () -> true,
            () -> hub.resources().stream(),
            new HubSettings.Webhook(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Path.of("missing")));

    private List<String> notReady() {
        metrics.refresh();
        return registry.find("qonnect.hub.resource.not.ready").gauges().stream()
                .map(Meter::getId)
                .map(id -> id.getTag("resource") + " " + id.getTag("condition") + " " + id.getTag("reason"))
                .toList();
    }

    @Test
    void followAResourceUntilItIsGone() throws IOException {
        hub.apply("web", "{\"kind\":\"Typo\"}");
        assertThat(notReady()).containsExactly("shop/web Reconciling Unseen");
        hub.pass(1);
        assertThat(notReady()).containsExactly("shop/web Stalled Invalid");
        assertThat(registry.get("qonnect.hub.resources")
                        .tag("condition", "Stalled")
                        .gauge()
                        .value())
                .isEqualTo(1);
        hub.remove("web");
        assertThat(notReady()).isEmpty();
        metrics.close();
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void areThoseOfTheReferenceAndOfTheAlerts() throws IOException {
        hub.apply("web");
        metrics.refresh();
        Set<String> served = registry.getMeters().stream()
                .map(Meter::getId)
                .map(id -> id.getName().replace('.', '_') + (id.getType() == Meter.Type.COUNTER ? "_total" : ""))
                .collect(Collectors.toSet());
        assertThat(named("../docs/reference/monitoring.md")).isEqualTo(served);
        assertThat(named("../charts/qonnect-control/files/alerts.yaml"))
                .isNotEmpty()
                .isSubsetOf(served);
    }

    private static Set<String> named(String file) throws IOException {
        return Pattern.compile("qonnect_hub_\\w+")
                .matcher(Files.readString(Path.of(file)))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }
}
