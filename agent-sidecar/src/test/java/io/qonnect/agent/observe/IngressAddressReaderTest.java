package io.qonnect.agent.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.record.Json;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IngressAddressReaderTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    Service | {"spec": {"type": "ClusterIP"}}                                                               | null
                    Service | {"spec": {"type": "LoadBalancer"}, "status": {"loadBalancer": {}}}                            | []
                    Service | {"spec": {"type": "LoadBalancer"}, "status": {"loadBalancer": {"ingress": [{"ip": "::2"}]}}}  | [::2]
                    Ingress | {"status": {"loadBalancer": {"ingress": [{"hostname": "lb.example.org"}]}}}                   | [lb.example.org]
                    Gateway | {"spec": {"gatewayClassName": "a"}, "status": {"addresses": [{"value": "192.0.2.1"}]}}        | [192.0.2.1]
                    Gateway | {"spec": {"servers": []}}                                                                     | null
                    """)
    void readsAddressesOfEntriesOnly(String kind, String object, String addresses) throws IOException {
        assertThat(String.valueOf(IngressAddressReader.of(Json.mapper().readTree(object), kind)))
                .isEqualTo(addresses);
    }
}
