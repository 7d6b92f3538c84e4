package io.qonnect.routes.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.event.Event;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.RescoreRequest;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

class EventAndRescoreSenderTest {
    private final BlockingQueue<Integer> recordsAtFlush = new LinkedBlockingQueue<>();
    private final MockProducer<byte[], byte[]> producer =
            new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer()) {
                @Override
                public synchronized void flush() {
                    recordsAtFlush.add(history().size());
                }
            };

    @Test
    void flushesABurstOfRequestsOnceAlthoughAnEventFollows() throws InterruptedException {
        try (EventAndRescoreSender outbox = new EventAndRescoreSender("lead-1", producer)) {
            // the producer's lock holds up the first record until all are queued
            synchronized (producer) {
                outbox.rescore(new RescoreRequest(AppKey.parse("shop"), 1, Map.of()));
                outbox.rescore(new RescoreRequest(AppKey.parse("blog"), 1, Map.of()));
                outbox.event(Event.of(Instant.EPOCH, Event.Severity.Normal, "Placed", "lead-1", null, null, null, ""));
            }
            assertThat(recordsAtFlush.poll(20, TimeUnit.SECONDS)).isEqualTo(2);
        }
        assertThat(recordsAtFlush).isEmpty();
    }
}
