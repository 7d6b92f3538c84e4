package io.qonnect.testbed.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TrafficSummaryTest {
    private static final long SECOND = 1_000_000_000L;
    private static final RequestFailure REFUSED =
            new RequestFailure(RequestFailure.Kind.REFUSED, "127.0.0.1:80", 40000, "refused");

    @Test
    void summarizesRequests() {
        TrafficSummary seen = TrafficSummary.of(
                List.of(
                        result(4 * SECOND, SECOND, null),
                        result(SECOND, SECOND / 10, REFUSED),
                        result(0, SECOND / 2, null)),
                0,
                6 * SECOND);

        assertThat(seen.asked()).isEqualTo(3);
        assertThat(seen.failed()).extracting(RequestResult::failure).containsExactly(REFUSED);
        assertThat(seen.longestSilence()).isEqualTo(Duration.ofMillis(4500));
        assertThat(seen.slowest()).containsExactly(Duration.ofSeconds(1), Duration.ofMillis(500));
        assertThat(seen.text())
                .startsWith("1 of 3 requests failed, longest without an answer 4.5 s, slowest answer 1.00 s");
    }

    @Test
    void countsSilenceWithoutGoodResponse() {
        assertThat(TrafficSummary.of(List.of(result(0, 1, REFUSED)), 0, 3 * SECOND)
                        .longestSilence())
                .isEqualTo(Duration.ofSeconds(3));
    }

    private static RequestResult result(long at, long nanos, @Nullable RequestFailure failure) {
        return new RequestResult(at, nanos, failure, Duration.ZERO);
    }
}
