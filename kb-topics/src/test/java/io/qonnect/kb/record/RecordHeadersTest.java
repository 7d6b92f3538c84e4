package io.qonnect.kb.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.junit.jupiter.api.Test;

class RecordHeadersTest {
    private static final String PARENT = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    /** Returns the headers of a record that is caused by a record with these {@code tracestate} headers. */
    private static Map<String, String> following(String... states) {
        Headers read = new org.apache.kafka.common.header.internals.RecordHeaders();
        RecordHeaders.addTo(read, Map.of("traceparent", PARENT));
        Stream.of(states).forEach(state -> RecordHeaders.addTo(read, Map.of("tracestate", state)));
        return RecordHeaders.of(
                "type", "test", "1", Instant.EPOCH, RecordHeaders.trace(read).orElseThrow());
    }

    @Test
    void passesTheTraceStateOn() {
        assertThat(following("a=1, b=2", "c=3"))
                .containsEntry("traceparent", PARENT)
                .containsEntry("tracestate", "a=1, b=2,c=3");
    }

    @Test
    void dropsATraceStateThatIsNotValid() {
        assertThat(List.of(following(), following("a=\n"), following("a=" + "1".repeat(600))))
                .allSatisfy(headers ->
                        assertThat(headers).containsEntry("traceparent", PARENT).doesNotContainKey("tracestate"));
    }

    @Test
    void claimsNoSampledSpanForANewTrace() {
        Map<String, String> headers = RecordHeaders.of("type", "test", "1", Instant.EPOCH, null);

        assertThat(headers.get("traceparent")).matches("00-[0-9a-f]{32}-[0-9a-f]{16}-00");
        assertThat(headers).containsEntry("tracestate", "qonnect=unrecorded");
    }

    @Test
    void tellsEarlierReleasesFromThisOneAndFromOtherPrograms() {
        Headers headers = new org.apache.kafka.common.header.internals.RecordHeaders();
        assertThat(RecordHeaders.isOfEarlierRelease(headers)).isFalse();

        RecordHeaders.addTo(headers, RecordHeaders.of("io.qonnect.spec.v1", "cli", "1", Instant.EPOCH, null));
        assertThat(RecordHeaders.isOfEarlierRelease(headers)).isFalse();

        headers.remove("ce_qonnectrevision");
        assertThat(RecordHeaders.isOfEarlierRelease(headers)).isTrue();

        RecordHeaders.addTo(headers, Map.of("ce_source", "pipelines/shop"));
        assertThat(RecordHeaders.isOfEarlierRelease(headers)).isFalse();
    }
}
