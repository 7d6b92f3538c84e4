package io.qonnect.streams.intake.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.kb.topic.VersionTopicKeys;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class VersionsTopicReaderTest {
    private static final AppKey SHOP = AppKey.parse("shop");
    private static final AppKey BANK = AppKey.parse("bank");
    private static final TopicPartition PARTITION = new TopicPartition(Topics.VERSIONS, 0);

    private final NavigableMap<Long, ConsumerRecord<byte[], byte[]>> log = new TreeMap<>();
    private final VersionsTopicReader reader = new VersionsTopicReader(OneRecordAtATime::new);
    private long end;
    private int fetched;
    private int failAtFetch = -1;

    @Test
    void returnsTheNewestRecordOfEachSlot() {
        write(SHOP, 0, 1L);
        write(BANK, 0, 2L);
        write(SHOP, 1, 3L);
        write(SHOP, 2, 4L);
        assertThat(generations(SHOP)).containsExactly(1L, 3L, 4L);

        write(SHOP, 0, 5L);
        write(SHOP, 1, null);
        log.remove(0L);
        assertThat(generations(SHOP)).containsExactly(4L, 5L);
        assertThat(generations(AppKey.parse("none"))).isEmpty();
    }

    @Test
    void readsOtherApplicationsOnlyOnce() {
        for (long i = 0; i < 100; i++) {
            write(i == 50 ? SHOP : BANK, 0, i);
        }
        failAtFetch = 60;
        assertThatThrownBy(() -> reader.of(SHOP)).isInstanceOf(KeptVersions.Unreadable.class);

        assertThat(generations(SHOP)).containsExactly(50L);
        assertThat(generations(SHOP)).containsExactly(50L);
        assertThat(fetched).isEqualTo(103);
    }

    @Test
    void startsAgainWhenTheTopicIsMadeAnew() {
        write(BANK, 0, 1L);
        write(SHOP, 0, 2L);
        generations(SHOP);
        log.clear();
        end = 0;
        write(SHOP, 1, 3L);

        assertThat(generations(SHOP)).containsExactly(3L);
    }

    private List<Long> generations(AppKey application) {
        return reader.of(application).stream().map(Wish::generation).toList();
    }

    private void write(AppKey application, int slot, @Nullable Long generation) {
        byte[] value = generation == null
                ? null
                : Json.bytes(Wish.builder(application, generation, ApplicationSpecHasher.DELETED)
                        .deleted(true)
                        .build());
        log.put(
                end,
                new ConsumerRecord<>(
                        Topics.VERSIONS,
                        0,
                        end,
                        VersionTopicKeys.key(application, slot).getBytes(UTF_8),
                        value));
        end++;
    }

    /** A consumer of {@link #log}. */
    private final class OneRecordAtATime extends MockConsumer<byte[], byte[]> {
        OneRecordAtATime() {
            super("earliest");
            updateEndOffsets(Map.of(PARTITION, end));
        }

        @Override
        public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
            if (++fetched == failAtFetch) {
                throw new TopicAuthorizationException("no right");
            }
            log.tailMap(position(PARTITION)).values().stream().findFirst().ifPresent(this::addRecord);
            return super.poll(timeout);
        }
    }
}
