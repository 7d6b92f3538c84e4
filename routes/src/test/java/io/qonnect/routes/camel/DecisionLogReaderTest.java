package io.qonnect.routes.camel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.Stamp;
import io.qonnect.routes.process.Mailbox;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.camel.Exchange;
import org.apache.camel.component.kafka.KafkaConstants;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.camel.support.DefaultExchange;
import org.junit.jupiter.api.Test;

/** Tests reading a decision log that was restored in transactions. */
class DecisionLogReaderTest {
    private final List<Throwable> faults = new ArrayList<>();
    private final DecisionLogReader log =
            new DecisionLogReader(new Mailbox(), new EtcdClusterService("lead-1"), faults::add);

    @Test
    void skipsTransactionMarkers() throws Exception {
        log.restart(() -> 0);
        log.process(record(0, true));
        log.process(record(2, false));
        log.process(record(3, true));

        assertThat(log.restart(() -> 0)).as("where it reads on").isEqualTo(4);
        assertThat(faults).isEmpty();
    }

    @Test
    void failsWhenRecordsAreMissing() throws Exception {
        log.restart(() -> 2);
        log.process(record(0, true));

        assertThatThrownBy(() -> log.process(record(2, true))).hasMessageContaining("jumped from offset 1 to 2");
        assertThat(faults).hasSize(1);
    }

    private static Exchange record(long offset, boolean last) {
        Exchange exchange = new DefaultExchange(new DefaultCamelContext());
        exchange.getMessage().setHeader(KafkaConstants.OFFSET, offset);
        exchange.getMessage().setHeader(KafkaConstants.LAST_POLL_RECORD, last);
        exchange.getMessage().setBody(new byte[0]);
        return exchange;
    }

    @Test
    void recognisesNewerKindWhoseBodyHasAnotherForm() {
        String record = """
                {"kind":"%s","epoch":7,"seq":3,"term":"t","systemId":"qonnect","at":"2026-01-01T00:00:00Z","lead":"lead-1",
                 "application":"shop","copies":{"web":["a","b"]}}""";

        assertThat(DecisionLogReader.decode(record.formatted("Merge").getBytes(StandardCharsets.UTF_8)))
                .hasValueSatisfying(header -> {
                    assertThat(header.kind()).isEqualTo(Decision.Kind.UNKNOWN);
                    assertThat(header.stamp()).isEqualTo(new Stamp(7, 3));
                });
        assertThat(DecisionLogReader.decode(record.formatted("Barrier").getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
        assertThat(DecisionLogReader.decode("{\"kind\":\"Merge\"}".getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
        assertThat(DecisionLogReader.decode("hello".getBytes(StandardCharsets.UTF_8)))
                .isEmpty();
    }
}
