package io.qonnect.routes.kafka;

import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.routes.process.LeadLoopAdapters;
import io.qonnect.routes.process.Mailbox;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends the leader's decisions to the topic {@code decisions}, and deletes old records from it. Each time this
 * replica becomes the leader, it uses a new Kafka producer, so that no unsent record or error carries over. The
 * producer is connected in advance to speed up the takeover. A single thread encodes and sends the decisions in the
 * order of the calls.
 */
public final class DecisionLogWriter implements LeadLoopAdapters.Log, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DecisionLogWriter.class);
    private static final TopicPartition LOG_PARTITION = new TopicPartition(Topics.DECISIONS, 0);

    /**
     * How many times in a row {@link #requestLogOffsets} skips the query for the start offset while no new decision has
     * been read. The query is rarely needed then: the start offset of an idle {@code decisions} topic changes only if
     * its retention is misconfigured.
     */
    private static final int MAX_SKIPPED_START_REQUESTS = 7;

    private final KafkaSettings settings;
    private final Mailbox mailbox;
    private final Admin admin;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> new Thread(task, "decisions"));

    // accessed only by the writer's thread
    private @Nullable KafkaProducer<byte[], byte[]> nextProducer;
    private @Nullable LeaderTermProducer term;

    // accessed only by the main loop's thread
    private long startRequestedFor = -1;
    private int skippedStartRequests;

    /** Creates a writer. Closing the writer does not close the admin client. */
    public DecisionLogWriter(KafkaSettings settings, Mailbox mailbox, Admin admin) {
        this.settings = settings;
        this.mailbox = mailbox;
        this.admin = admin;
        thread.execute(this::prepare);
    }

    @Override
    public void beginTerm(long epoch) {
        thread.execute(() -> {
            closeTerm();
            prepare();
            KafkaProducer<byte[], byte[]> producer = nextProducer;
            nextProducer = null;
            term = new LeaderTermProducer(epoch, producer, settings.name(), mailbox);
        });
    }

    @Override
    public void append(Decision decision, @Nullable String trace) {
        thread.execute(() -> {
            LeaderTermProducer now = term;
            if (now == null || now.epoch() != decision.epoch()) {
                mailbox.postInput(new LeadInput.AppendFailed(decision.stamp(), "the term has no producer"));
            } else {
                now.append(decision, trace);
            }
        });
    }

    @Override
    public void endTerm() {
        thread.execute(() -> {
            closeTerm();
            prepare();
        });
    }

    @Override
    public void requestLogOffsets(long folded) {
        if (folded != startRequestedFor || ++skippedStartRequests > MAX_SKIPPED_START_REQUESTS) {
            startRequestedFor = folded;
            skippedStartRequests = 0;
            requestOffset(OffsetSpec.earliest(), LeadInput.LogStart::new);
        }
        requestOffset(OffsetSpec.latest(), end -> new LeadInput.LogEnd(end, folded));
    }

    private void requestOffset(OffsetSpec spec, LongFunction<LeadInput> answer) {
        var _ = admin.listOffsets(Map.of(LOG_PARTITION, spec))
                .partitionResult(LOG_PARTITION)
                .whenComplete((found, failure) -> {
                    if (failure == null) {
                        mailbox.postInput(answer.apply(found.offset()));
                    } else {
                        LOG.debug("The start or end offset of the decision log is unknown. why={}", failure.toString());
                    }
                });
    }

    @Override
    public void trim(long before) {
        LOG.info("Trimming the decision log. before={}", before);
        admin.deleteRecords(Map.of(LOG_PARTITION, RecordsToDelete.beforeOffset(before)))
                .lowWatermarks()
                .forEach((partition, done) -> {
                    var _ = done.whenComplete((deleted, failure) -> mailbox.postInput(
                            failure == null
                                    ? new LeadInput.LogStart(deleted.lowWatermark())
                                    : new LeadInput.TrimFailed(failure.toString())));
                });
    }

    /**
     * Returns the producer settings. Decisions are repetitive and read by every replica, so they are compressed. All
     * clients support gzip without a native library.
     */
    static Map<String, Object> producer(KafkaSettings settings) {
        Map<String, Object> config = settings.producer("decisions");
        config.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "gzip");
        return config;
    }

    /**
     * Creates and connects the producer of the next leadership term. A producer that cannot connect is discarded. It
     * would go on trying, and after one refusal it never asks for a producer id again (KAFKA-20237).
     */
    private void prepare() {
        if (nextProducer != null) {
            return;
        }
        try {
            KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(producer(settings));
            nextProducer = producer;
            producer.partitionsFor(Topics.DECISIONS);
        } catch (KafkaException e) {
            LOG.warn("The producer of the decision log cannot connect. why={}", AuthFailureExplainer.explain(e));
            if (nextProducer != null) {
                nextProducer.close(Duration.ZERO);
                nextProducer = null;
            }
        }
    }

    private void closeTerm() {
        LeaderTermProducer old = term;
        term = null;
        if (old != null) {
            old.close();
        }
    }

    @Override
    public void close() {
        thread.execute(() -> {
            closeTerm();
            if (nextProducer != null) {
                nextProducer.close(Duration.ZERO);
            }
        });
        thread.shutdown();
        try {
            if (!thread.awaitTermination(2, TimeUnit.SECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
