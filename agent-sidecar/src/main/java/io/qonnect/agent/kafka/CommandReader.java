package io.qonnect.agent.kafka;

import io.qonnect.agent.link.ClusterLinkListener;
import io.qonnect.agent.reconcile.PendingCommands;
import io.qonnect.connections.LogThrottle;
import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a cluster's command topic. The reader always starts at the beginning, because the topic is compacted and a lost
 * offset would mean a lost command.
 *
 * <p>After a start or an outage, the reader reads the whole backlog first. Only the newest command of each component is
 * then executed. A tombstone for a component is ignored and does not stop the component.
 */
public final class CommandReader implements Runnable, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CommandReader.class);
    /**
     * Timeout of a poll. The timeout is long so that an idle agent rarely wakes up; new commands and {@link #close()}
     * end a poll at once.
     */
    private static final Duration POLL_TIMEOUT = Duration.ofMinutes(1);

    private static final long PAUSE_MILLIS = 500;
    private static final Duration FETCH_WAIT = Duration.ofSeconds(5);

    private final org.apache.kafka.clients.consumer.Consumer<String, byte[]> consumer;

    /** Asks for the end of the topic until the agent has started, because a request of {@link #consumer} would wait behind a long fetch; null = fetches are short. */
    private final org.apache.kafka.clients.consumer.@Nullable Consumer<String, byte[]> starter;

    private final TopicPartition partition;
    private final Consumer<Command> commands;
    private final ClusterLinkListener links;
    private final QuotaListener quotas;
    private final StartGate startGate;
    private final Runnable caughtUp;
    private final CommandTracer traces;

    private final PendingCommands pending = new PendingCommands();
    private final Map<AppKey, Links> pendingLinks = new TreeMap<>();
    private final Map<String, Optional<QuotaPolicy>> pendingQuotas = new TreeMap<>();
    private @Nullable ProbePeers pendingPeers;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final LogThrottle throttle = new LogThrottle();
    private boolean starting = true;

    /** Receives the newest quota policy of a namespace; null = its quota is no longer enforced. */
    public interface QuotaListener {
        void onPolicy(String namespace, @Nullable QuotaPolicy policy);
    }

    /** Decides when the first command may be executed. */
    public interface StartGate {
        /**
         * Returns whether the reader may start to dispatch commands. Called after the existing commands have been read
         * and before any command is dispatched, and called again for as long as the result is false.
         */
        boolean mayDispatch() throws InterruptedException;
    }

    /**
     * Creates the reader.
     *
     * @param commands receives each command, in this reader's thread
     * @param links receives cross-cluster links and peers, before the commands that were read with them
     * @param quotas receives quota policies, also before the commands
     * @param startGate called once the commands that existed at the start have been read
     * @param caughtUp called once these commands have been passed on
     * @param traces receives the trace of each command
     */
    public CommandReader(
            AgentKafkaSettings kafka,
            Consumer<Command> commands,
            ClusterLinkListener links,
            QuotaListener quotas,
            StartGate startGate,
            Runnable caughtUp,
            CommandTracer traces) {
        this(
                consumer(kafka),
                kafka.isQuiet() ? consumer(kafka) : null,
                kafka.cluster(),
                commands,
                links,
                quotas,
                startGate,
                caughtUp,
                traces);
    }

    private static KafkaConsumer<String, byte[]> consumer(AgentKafkaSettings kafka) {
        Duration fetch = Collections.max(List.of(FETCH_WAIT, kafka.quietInterval()));
        return new KafkaConsumer<>(
                kafka.with(
                        settings(),
                        Map.of(
                                "fetch.max.wait.ms",
                                fetch,
                                "request.timeout.ms",
                                fetch.plus(AgentKafkaSettings.SLOW_ANSWER))),
                new StringDeserializer(),
                new ByteArrayDeserializer());
    }

    /**
     * Returns the consumer settings. The request timeout is 15 s, so that an unreachable broker is noticed. The fetch
     * size is small, so that an answer arrives within that time even over a slow link; a larger command is still
     * delivered, in a fetch of its own.
     */
    static Map<String, String> settings() {
        return Map.of(
                "enable.auto.commit", "false",
                "auto.offset.reset", "earliest",
                // `qonnect join` creates the topics; a topic that a broker auto-created for a misspelt name would have
                // other settings
                "allow.auto.create.topics", "false",
                "request.timeout.ms", "15000",
                "default.api.timeout.ms", "15000",
                "fetch.max.wait.ms", Long.toString(FETCH_WAIT.toMillis()),
                "max.partition.fetch.bytes", Integer.toString(512 * 1024));
    }

    CommandReader(
            org.apache.kafka.clients.consumer.Consumer<String, byte[]> consumer,
            org.apache.kafka.clients.consumer.@Nullable Consumer<String, byte[]> starter,
            String cluster,
            Consumer<Command> commands,
            ClusterLinkListener links,
            QuotaListener quotas,
            StartGate startGate,
            Runnable caughtUp,
            CommandTracer traces) {
        this.links = links;
        this.quotas = quotas;
        this.consumer = consumer;
        this.starter = starter;
        this.partition = new TopicPartition(Topics.commands(cluster), 0);
        this.commands = commands;
        this.startGate = startGate;
        this.caughtUp = caughtUp;
        this.traces = traces;
    }

    @Override
    public void run() {
        try (consumer;
                starter) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            if (starter != null) {
                starter.assign(List.of(partition));
            }
            while (closed.getCount() > 0) {
                readOnce();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Performs one read of the topic and catches every exception of the Kafka client. If the reader ended while
     * heartbeats continue, the cluster would appear alive but execute no commands.
     */
    private void readOnce() throws InterruptedException {
        try {
            if (starting) {
                readTo(Objects.requireNonNullElse(starter, consumer)
                        .endOffsets(List.of(partition))
                        .getOrDefault(partition, 0L));
                if (startGate.mayDispatch()) {
                    dispatchPending();
                    starting = false;
                    caughtUp.run();
                    if (starter != null) {
                        starter.close();
                    }
                }
            } else {
                read(poll());
                readTo(consumer.position(partition)
                        + consumer.currentLag(partition).orElse(0));
                dispatchPending();
            }
        } catch (WakeupException end) {
            LOG.debug("the command reader is closing topic={}", partition.topic());
        } catch (KafkaException unanswered) {
            logFailure(unanswered);
            var _ = closed.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void logFailure(KafkaException unanswered) {
        Optional<String> refusal = AuthFailureExplainer.of(unanswered);
        String why = refusal.orElse(String.valueOf(unanswered.getMessage()));
        if (throttle.isDue(why, System.nanoTime())) {
            LOG.warn(
                    "the command topic cannot be read and is tried again{} topic={} why={}",
                    refusal.isPresent() ? "" : "; `qonnect join` makes it",
                    partition.topic(),
                    why);
        }
    }

    /**
     * Reads the topic up to the given offset without dispatching commands, because the newest command of each component
     * is known only after all these records are read.
     */
    private void readTo(long end) {
        while (closed.getCount() > 0 && consumer.position(partition) < end) {
            read(poll());
        }
    }

    private void dispatchPending() {
        pendingLinks.values().forEach(links::links);
        pendingLinks.clear();
        if (pendingPeers != null) {
            links.peers(pendingPeers);
            pendingPeers = null;
        }
        pendingQuotas.forEach((namespace, policy) -> quotas.onPolicy(namespace, policy.orElse(null)));
        pendingQuotas.clear();
        pending.drain().forEach(commands);
    }

    private ConsumerRecords<String, byte[]> poll() {
        return consumer.poll(POLL_TIMEOUT);
    }

    private void read(ConsumerRecords<String, byte[]> records) {
        for (ConsumerRecord<String, byte[]> record : records) {
            String key = record.key();
            if (key != null && (key.equals(ProbePeers.KEY) || key.startsWith(Links.KEY))) {
                readLinks(key, record);
            } else if (key != null && key.startsWith(QuotaPolicy.KEY)) {
                QuotaPolicy.namespaceOf(key).ifPresent(namespace -> readQuota(namespace, record));
            } else if (key != null && record.value() != null) {
                read(record);
            }
        }
    }

    private void readQuota(String namespace, ConsumerRecord<String, byte[]> record) {
        byte[] value = record.value();
        try {
            pendingQuotas.put(
                    namespace, value == null ? Optional.empty() : Optional.of(Json.read(value, QuotaPolicy.class)));
        } catch (UnreadableRecordException unreadable) {
            LOG.warn("dropped an unreadable quota policy offset={} why={}", record.offset(), unreadable.getMessage());
        }
    }

    private void readLinks(String key, ConsumerRecord<String, byte[]> record) {
        byte[] value = record.value();
        try {
            if (key.equals(ProbePeers.KEY)) {
                pendingPeers = value == null ? new ProbePeers(List.of(), true) : Json.read(value, ProbePeers.class);
            } else {
                Links read = value == null
                        ? Links.none(AppKey.parse(key.substring(Links.KEY.length())))
                        : Json.read(value, Links.class);
                pendingLinks.put(read.application(), read);
            }
        } catch (UnreadableRecordException | IllegalArgumentException unreadable) {
            LOG.warn("dropped unreadable links offset={} why={}", record.offset(), unreadable.getMessage());
        }
    }

    private void read(ConsumerRecord<String, byte[]> record) {
        try {
            Command command = Json.read(record.value(), Command.class);
            if (!command.component().toString().equals(record.key())) {
                LOG.warn(
                        "dropped a command whose key does not match its component offset={} key={}",
                        record.offset(),
                        record.key());
                return;
            }
            RecordHeaders.trace(record.headers())
                    .ifPresent(trace -> traces.recordCommand(command.component(), command.stamp(), trace, starting));
            pending.add(command);
        } catch (UnreadableRecordException unreadable) {
            LOG.warn("dropped an unreadable command offset={} why={}", record.offset(), unreadable.getMessage());
        }
    }

    @Override
    public void close() {
        closed.countDown();
        consumer.wakeup();
    }
}
