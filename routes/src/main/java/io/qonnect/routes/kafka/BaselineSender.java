package io.qonnect.routes.kafka;

import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.LeadEffect;
import io.qonnect.routes.process.LeadLoopAdapters;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to the topic {@code baselines}, and never blocks the caller. This sender has a thread and a producer of its own,
 * so that a missing topic or permission delays no command and no event. The producer is created for the first write.
 */
public final class BaselineSender implements LeadLoopAdapters.Baselines, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BaselineSender.class);

    private final KafkaSettings settings;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> new Thread(task, "baselines"));

    /** The newest unsent write of each application. A repeated request replaces it, which bounds the queue. */
    private final Map<AppKey, LeadEffect.WriteBaseline> waiting = new ConcurrentHashMap<>();

    private volatile @Nullable Producer<byte[], byte[]> producer;

    public BaselineSender(KafkaSettings settings) {
        this.settings = settings;
    }

    @Override
    public void write(LeadEffect.WriteBaseline write) {
        if (waiting.put(write.application(), write) == null) {
            try {
                thread.execute(() -> send(Objects.requireNonNull(waiting.remove(write.application()))));
            } catch (RejectedExecutionException e) {
                LOG.debug("A baseline is not written, because the sender is stopping.", e);
            }
        }
    }

    private void send(LeadEffect.WriteBaseline write) {
        Wish baseline = write.baseline();
        try {
            var unused = producer()
                    .send(
                            RecordFactory.of(
                                    Topics.BASELINES,
                                    write.application().toString(),
                                    baseline == null ? null : Json.bytes(baseline),
                                    "io.qonnect.baseline.v1",
                                    settings.name(),
                                    UUID.randomUUID().toString(),
                                    null),
                            (metadata, failure) -> {
                                if (failure != null) {
                                    warn(write, failure);
                                }
                            });
        } catch (KafkaException e) {
            warn(write, e);
        }
    }

    private static void warn(LeadEffect.WriteBaseline write, Exception failure) {
        LOG.warn(
                "A baseline was not written, and will be sent again. application={} why={}",
                write.application(),
                AuthFailureExplainer.explain(failure));
    }

    private Producer<byte[], byte[]> producer() {
        Producer<byte[], byte[]> open = producer;
        if (open == null) {
            Map<String, Object> config = settings.producer("baselines");
            // an idempotent producer does not recover when a permission is granted later, and duplicates do no harm
            config.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false);
            open = new KafkaProducer<>(config);
            producer = open;
        }
        return open;
    }

    @Override
    public void close() {
        thread.shutdownNow();
        Producer<byte[], byte[]> open = producer;
        if (open != null) {
            open.close(Duration.ofSeconds(1));
        }
    }
}
