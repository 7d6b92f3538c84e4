package io.qonnect.routes.kafka;

import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.connections.kafka.topics.PartitionRewinder;
import io.qonnect.connections.kafka.topics.SizeLimitedConsumer;
import io.qonnect.kb.topic.Topics;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.routes.process.LeadLoopAdapters;
import io.qonnect.routes.process.LeadLoopMessage;
import io.qonnect.routes.process.Mailbox;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads input topics from their start, without a consumer group, and passes the records to the main loop. One thread
 * polls and decodes; {@link TopicLister} finds new topics. A replica has two readers, which divide all topics except
 * {@code decisions} between them as {@link TopicGroup} defines.
 */
public final class InputReader implements LeadLoopAdapters.Inputs, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(InputReader.class);
    private static final Duration POLL = Duration.ofSeconds(10);

    /** Delay before a failed request for end offsets is repeated. */
    private static final long RETRY_MILLIS = 200;

    /** The topics that a reader is responsible for. */
    public enum TopicGroup {
        /**
         * The agents' report topics, the command topics and {@code placements}. Fetches are delayed to batch records,
         * because a fetch costs far more than a record. Most of these records are not urgent: they are heartbeats, or
         * this replica wrote them.
         */
        MEMBERS(40),
        /**
         * The remaining input topics, such as {@code applications} and {@code score-sheets}. Decisions wait for their
         * records, so the pause between fetches is only 2 ms, enough to batch a burst.
         */
        REST(2);

        private final long delayMillis;

        TopicGroup(long delayMillis) {
            this.delayMillis = delayMillis;
        }

        boolean has(String topic) {
            boolean ofMembers = topic.equals(Topics.PLACEMENTS)
                    || Topics.clusterOfReports(topic).isPresent()
                    || Topics.clusterOfCommands(topic).isPresent();
            return ofMembers == (this == MEMBERS);
        }
    }

    private final TopicGroup share;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final long standbyDelayMillis;
    private final Admin admin;

    private final Mailbox mailbox;
    private final Consumer<Throwable> fatal;
    private final Thread thread;
    private final ScheduledExecutorService retries =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "offset-retries"));
    private final LinkedBlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> hot = new CompletableFuture<>();
    private final AtomicBoolean woken = new AtomicBoolean();

    private volatile boolean closed;

    // accessed only by the reading thread
    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final InputTopicTracker assigned;
    private final OptionalTopicGuard optionalTopics;
    private final CatchUpTracker<String> start = new CatchUpTracker<>();
    private @Nullable CatchUpTracker<LeadInput> term;
    private CatchUpTracker<LeadInput> silences = new CatchUpTracker<>();
    private long epoch = -1;

    /** Whether the last poll returned records and left no backlog, so that the next poll may be delayed. */
    private boolean receivedFewRecords;

    /**
     * Creates a reader that does not read yet. Closing the reader does not close the admin client.
     *
     * @param fatal called when the reading thread cannot continue
     */
    public InputReader(
            TopicGroup share,
            KafkaSettings settings,
            Mailbox mailbox,
            Admin admin,
            TopicLister lister,
            Consumer<Throwable> fatal) {
        this.share = share;
        this.mailbox = mailbox;
        this.admin = admin;
        standbyDelayMillis = settings.standbyDelay().toMillis();
        this.fatal = fatal;

        assigned = new InputTopicTracker(lister::partitionCount);
        thread = new Thread(this::run, "inputs-" + share.name().toLowerCase(Locale.ROOT));
        consumer = new SizeLimitedConsumer(settings.reader(share.name().toLowerCase(Locale.ROOT) + "-reader"));
        optionalTopics = new OptionalTopicGuard(consumer);
    }

    public void start() {
        thread.start();
    }

    /** Returns a future that completes when all records that existed at the reader's start have been delivered. */
    public CompletableFuture<Boolean> initialCatchUp() {
        return hot;
    }

    @Override
    public void catchUp(long ofEpoch) {
        submit(() -> {
            epoch = ofEpoch;
            silences = new CatchUpTracker<>();
            CatchUpTracker<LeadInput> now = new CatchUpTracker<>();
            term = now;
            now.expect(InputPartitionSelector.inputs(assigned.partitions()));
            requestEndOffsets(now);
        });
    }

    @Override
    public void endTerm() {
        submit(() -> {
            term = null;
            silences = new CatchUpTracker<>();
            epoch = -1;
        });
    }

    @Override
    public void readToEnd(long ofEpoch, LeadInput.ReportsReadTo answer) {
        submit(() -> {
            TopicPartition reports = new TopicPartition(Topics.reports(answer.cluster()), 0);
            if (epoch == ofEpoch && assigned.partitions().contains(reports)) {
                silences.expect(Map.of(reports, answer));
            }
        });
    }

    private void submit(Runnable what) {
        tasks.add(what);
        if (woken.compareAndSet(false, true)) {
            consumer.wakeup();
        }
    }

    /**
     * Updates the Kafka consumer's assignment, so that it reads newly created topics and drops deleted ones. Thread
     * safe.
     *
     * @param all the ids of all existing topics, by topic name
     */
    void onTopicsListed(Map<String, Uuid> all) {
        Map<String, Uuid> ids = new HashMap<>(all);
        ids.keySet().removeIf(topic -> !share.has(topic));
        submit(() -> assign(ids));
    }

    private void assign(Map<String, Uuid> ids) {
        optionalTopics.retry();
        boolean first = assigned.partitions().isEmpty();
        Set<TopicPartition> added = assigned.update(ids);
        Map<TopicPartition, String> kept = InputPartitionSelector.nonExpiring(added, "hot");
        if (first && kept.isEmpty()) {
            // there is no partition to catch up on, so the initial catch-up is already complete
            hot.complete(true);
        }
        if (!assigned.changed()) {
            return;
        }
        consumer.assign(assigned.partitions());
        PartitionRewinder.seek(consumer, added);
        positions.keySet().retainAll(assigned.partitions());
        positions.keySet().removeAll(added);
        assigned.recreated()
                .forEach(topic -> LOG.warn("A topic was deleted and made anew: it is read again. topic={}", topic));
        if (share == TopicGroup.MEMBERS) {
            mailbox.post(new LeadLoopMessage.CommandTopics(
                    assigned.clustersWithCommandTopic(), assigned.clustersWithNewCommandTopic()));
        }
        if (first) {
            start.expect(kept);
            requestEndOffsets(start);
        }
        CatchUpTracker<LeadInput> now = term;
        if (now != null) {
            now.expect(InputPartitionSelector.inputs(added));
            requestEndOffsets(now);
        }
    }

    private void requestEndOffsets(CatchUpTracker<?> tracker) {
        Map<TopicPartition, OffsetSpec> offsetSpecs = new HashMap<>();
        tracker.takeUnrequested().forEach(partition -> offsetSpecs.put(partition, OffsetSpec.latest()));
        if (offsetSpecs.isEmpty()) {
            return;
        }
        ListOffsetsResult answer = admin.listOffsets(offsetSpecs);
        for (TopicPartition partition : offsetSpecs.keySet()) {
            var _ = answer.partitionResult(partition).whenComplete((end, failure) -> {
                if (failure == null) {
                    submit(() -> tracker.end(partition, end.offset()));
                }
            });
        }
        var _ = answer.all().whenComplete((all, failure) -> {
            if (failure != null && !closed) {
                LOG.warn(
                        "The end offset of an input topic is unknown; retrying. why={}",
                        AuthFailureExplainer.explain(failure));
                var unusedLater = retries.schedule(
                        () -> submit(() -> {
                            if (tracker == term || tracker == start || tracker == silences) {
                                tracker.requestAgain(offsetSpecs.keySet());
                                requestEndOffsets(tracker);
                            }
                        }),
                        RETRY_MILLIS,
                        TimeUnit.MILLISECONDS);
            }
        });
    }

    private void run() {
        try {
            while (!closed) {
                runTasks();
                // check before the poll too: a requested end offset may already be reached, and the poll may wait long
                // for the next record
                reportCompleted();
                poll();
                reportCompleted();
                waitForMore();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            if (!closed) {
                fatal.accept(e);
            }
        } finally {
            consumer.close(org.apache.kafka.clients.consumer.CloseOptions.timeout(Duration.ZERO));
        }
    }

    /**
     * Pauses after a poll that returned few records, so that the next fetch returns a larger batch. There is no pause
     * after an empty poll or while a backlog is read. A standby pauses longer than the lead, because it makes no
     * decisions. A submitted task ends the pause.
     */
    private void waitForMore() throws InterruptedException {
        if (!receivedFewRecords || !hot.isDone() || isCatchingUp()) {
            return;
        }
        Runnable task = tasks.poll(epoch < 0 ? standbyDelayMillis : share.delayMillis, TimeUnit.MILLISECONDS);
        if (task != null) {
            task.run();
        }
    }

    private boolean isCatchingUp() {
        CatchUpTracker<LeadInput> now = term;
        return now != null && !now.isDone();
    }

    private void runTasks() {
        woken.set(false);
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
        // The tasks may have come from readToEnd() for several clusters whose heartbeats are missing. Query the end
        // offsets of all their report topics in one request.
        requestEndOffsets(silences);
    }

    private void poll() throws InterruptedException {
        if (consumer.assignment().isEmpty()) {
            tasks.take().run();
            return;
        }
        ConsumerRecords<byte[], byte[]> records;
        try {
            records = consumer.poll(POLL);
        } catch (WakeupException e) {
            receivedFewRecords = false;
            return;
        } catch (TopicAuthorizationException e) {
            optionalTopics.onRefused(e);
            return;
        }
        receivedFewRecords = !records.isEmpty() && records.count() < KafkaSettings.RECORDS_PER_POLL;
        if (!records.isEmpty()) {
            mailbox.putRecords(decode(records));
        }
        records.nextOffsets().forEach((partition, next) -> positions.put(partition, next.offset()));
    }

    private List<LeadLoopMessage> decode(ConsumerRecords<byte[], byte[]> records) {
        long nanos = System.nanoTime();
        Instant at = Instant.now();
        List<LeadLoopMessage> items = new ArrayList<>(records.count());
        for (ConsumerRecord<byte[], byte[]> record : records) {
            boolean old = !hot.isDone()
                    && start.isAwaited(new TopicPartition(record.topic(), record.partition()), record.offset());
            RecordDecoder.decodeOrSkip(record, nanos, at, old).ifPresent(items::add);
        }
        return items;
    }

    private void reportCompleted() {
        if (!start.complete(this::position).isEmpty()) {
            hot.complete(true);
        }
        CatchUpTracker<LeadInput> now = term;
        if (now != null) {
            now.complete(this::position).forEach(input -> mailbox.post(new LeadLoopMessage.CaughtUp(epoch, input)));
        }
        silences.complete(this::position).forEach(input -> mailbox.post(new LeadLoopMessage.CaughtUp(epoch, input)));
    }

    private long position(TopicPartition partition) {
        return optionalTopics.isForbidden(partition) ? Long.MAX_VALUE : positions.getOrDefault(partition, 0L);
    }

    @Override
    public void close() {
        closed = true;
        retries.shutdownNow();
        consumer.wakeup();
        try {
            thread.join(2_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
