package io.qonnect.routes.camel;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.planner.output.NetworkingOutputRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.Test;

class OutgoingMessageFactoryTest {
    @Test
    void givesEqualRecordsForSeveralClustersTheirOwnIds() throws IOException {

        try (DefaultCamelContext camel = new DefaultCamelContext()) {
            assertThat(Stream.of("edge", "fog")
                            .map(cluster -> OutgoingMessageFactory.of(
                                    camel, new NetworkingOutputRecord(cluster, "links:shop/shop", null), "lead-1"))
                            .map(message -> new String((byte[]) message.getHeader("ce_id"), StandardCharsets.UTF_8)))
                    .doesNotHaveDuplicates();
        }
    }
}
