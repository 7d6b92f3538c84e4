package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.qonnect.kb.application.StatedTraffic;
import io.qonnect.kb.reading.TrafficDirection;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficReaderTest {
    @ParameterizedTest
    @CsvSource({
        "3 kB/s, 3000",
        "86.4 GB/day, 1e6",
        "3.6GB/h, 1e6",
        "2628 GB per month, 1e6",
        "8 Mbit/s, 1e6",
        "60 KiB/min, 1024",
        "0 B/s, 0"
    })
    void aTotalCountsHalfInEachDirection(String text, double bytesPerSecond) {
        StatedTraffic traffic = traffic(text);
        assertThat(traffic.bytesPerSecond(TrafficDirection.requests)).isCloseTo(bytesPerSecond / 2, within(1e-6));
        assertThat(traffic.bytesPerSecond(TrafficDirection.responses)).isCloseTo(bytesPerSecond / 2, within(1e-6));
    }

    @Test
    void aDirectionThatIsLeftOutCarriesNothing() {
        StatedTraffic traffic = traffic("{responses: 3 kB/s}");
        assertThat(traffic.bytesPerSecond(TrafficDirection.requests)).isZero();
        assertThat(traffic.bytesPerSecond(TrafficDirection.responses)).isEqualTo(3000);
        assertThat(Json.tryRead(Json.bytes(traffic), StatedTraffic.class)).contains(traffic);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "target: b, traffic: 20 | a number without a unit",
                "target: b, traffic: 20 GB | an amount without a time",
                "target: b, traffic: -1 GB/day | negative",
                "target: b, traffic: 1 Gb/s | such as \"20 GB/day\"",
                "target: b, traffic: 1e999 GB/s | at most 10 TB/s",
                "target: b, traffic: [1 kB/s] | an amount of data per time",
                "target: b, traffic: {} | traffic.responses is missing",
                "target: b, traffic: {request: 1 kB/s} | Write \"requests\"",
                "target: b, traffic: {requests: {a: b}} | an amount of data per time",
                "address: 'db.example.org:5432', traffic: 1 kB/s | traffic is not enforced",
                "application: other, service: b, traffic: 1 kB/s | traffic is not enforced"
            })
    void refuses(String entry, String message) {
        assertThat(ApplicationReader.read(application(entry)).sentences())
                .singleElement()
                .asString()
                .contains(message);
    }

    private static StatedTraffic traffic(String text) {
        return Objects.requireNonNull(ApplicationReader.read(application("target: b, traffic: " + text))
                .orElseThrow()
                .spec()
                .components()
                .get(0)
                .connectivity()
                .get(0)
                .traffic());
    }

    private static byte[] application(String entry) {
        String service =
                "manifests: [{apiVersion: v1, kind: Service, metadata: {name: %s}, spec: {ports: [{port: 80}]}}]";
        return ("{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: mini}, spec: {components: ["
                        + "{name: a, connectivity: [{" + entry + "}], " + service.replace("%s", "a") + "},"
                        + "{name: b, " + service.replace("%s", "b") + "}]}}")
                .getBytes(StandardCharsets.UTF_8);
    }
}
