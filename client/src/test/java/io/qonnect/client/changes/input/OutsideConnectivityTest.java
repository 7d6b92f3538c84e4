package io.qonnect.client.changes.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the items of {@code connectivity} that name another application or an address. */
class OutsideConnectivityTest {
    private static ApplicationSpec read(String connectivity) {
        String document = """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: shop}
                spec:
                  components:
                  - name: till
                    connectivity: [%s]
                    manifests: [{apiVersion: v1, kind: ConfigMap, metadata: {name: till}}]
                """.formatted(connectivity);
        return ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .spec();
    }

    @Test
    void survivesBeingWrittenBack() {
        ApplicationSpec spec = read(
                "{application: billing, service: api}, {application: sales/stock, service: db}, {address: 'Kafka.example.org:9092', maxLatency: 20 ms}, {address: '[fd00::1]:80'}");

        assertThat(spec.components().get(0).connectivity()).isEmpty();
        assertThat(spec.components().get(0).foreignServices())
                .extracting(CrossAppServiceRef::host)
                .containsExactly("api.billing", "db.sales");
        assertThat(spec.addresses()).containsExactly("[fd00::1]:80", "kafka.example.org:9092");
        byte[] written = Json.bytes(ApplicationExporter.document(AppKey.parse("shop"), spec));
        assertThat(ApplicationReader.read(written).orElseThrow().spec()).isEqualTo(spec);
    }

    @Test
    void refusesMoreAddressesThanTheLeadCanCompare() {
        String entries = IntStream.rangeClosed(1, 17)
                .mapToObj(port -> "{address: 'a:" + port + "'}")
                .collect(Collectors.joining(", "));

        assertThatThrownBy(() -> read(entries)).hasMessageContaining("names 17 addresses");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    {application: billing}                                   | service
                    {application: a/b/c, service: api}                       | its namespace and name
                    {application: "", service: api}                          | application
                    {application: billing, service: API}                     | API
                    {application: billing, service: api, maxLatency: 20 ms}  | maxLatency
                    {application: billing, service: api, target: till}       | target
                    {address: kafka.example.org}                             | one host and its port
                    {address: "a:9092,b:9092"}                               | one host and its port
                    {address: "http://a:80"}                                 | one host and its port
                    {address: "a:65536"}                                     | one host and its port
                    {address: "a:1"}, {address: "A:1"}                       | names a:1 again
                    {address: "a:1", target: till}                           | target
                    """)
    void refusesWrongEntry(String entry, String named) {
        assertThatThrownBy(() -> read(entry)).hasMessageContaining(named);
    }
}
