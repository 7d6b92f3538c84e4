package io.qonnect.agent.kubernetes.stores;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FenceLeaseStoreTest {
    @ParameterizedTest
    @CsvSource({
        "2026-03-01T10:00:00Z, 2026-03-01T10:00:00.000000Z",
        "2026-03-01T10:00:00.120Z, 2026-03-01T10:00:00.120000Z",
        "2026-03-01T10:00:00.123456789Z, 2026-03-01T10:00:00.123456Z"
    })
    void writesTimesWithSixDecimalPlaces(Instant time, String written) {
        assertThat(FenceLeaseStore.microTime(time)).isEqualTo(written);
        assertThat(Instant.parse(written)).isBeforeOrEqualTo(time);
    }
}
