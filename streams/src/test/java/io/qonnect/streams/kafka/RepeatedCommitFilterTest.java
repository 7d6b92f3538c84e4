package io.qonnect.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class RepeatedCommitFilterTest {

    private long now;
    private final RepeatedCommitFilter filter = new RepeatedCommitFilter(() -> now);
    private final List<Long> sent = new ArrayList<>();

    @Test
    void commitsOnlyNewOffsets() {
        commit(5, 1);
        commit(5, 1);
        commit(6, 1);

        assertThat(sent).containsExactly(5L, 6L);
    }

    @Test
    void repeatsOffsetsAfterARebalanceAndAfterAMinute() {
        commit(5, 1);
        commit(5, 2);
        now += Duration.ofMinutes(1).toNanos();
        commit(5, 2);

        assertThat(sent).hasSize(3);
    }

    @Test
    void repeatsAFailedCommit() {
        assertThatThrownBy(() -> filter.commit(offsets(5), 1, () -> {
                    throw new TimeoutException();
                }))
                .isInstanceOf(TimeoutException.class);
        commit(5, 1);

        assertThat(sent).containsExactly(5L);
    }

    private void commit(long offset, int generation) {
        filter.commit(offsets(offset), generation, () -> sent.add(offset));
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(long offset) {
        return Map.of(new TopicPartition("specs", 0), new OffsetAndMetadata(offset));
    }
}
