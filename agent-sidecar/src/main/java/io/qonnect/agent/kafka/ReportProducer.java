package io.qonnect.agent.kafka;

import io.qonnect.agent.loop.ReportSink;
import io.qonnect.connections.LogThrottle;
import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.RecordHeaders;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.ExpiringClaim;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a cluster's reports with a single producer. At most one record per key is in flight. Of the reports that wait
 * behind that record, only the newest is kept, so that memory use is bounded however long Kafka is unreachable. A
 * report that could not be sent is repeated after the next acknowledged heartbeat, since the agent's event loop never
 * repeats reports. Thread safe and non-blocking.
 */
public final class ReportProducer implements ReportSink, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReportProducer.class);

    /**
     * Pause between attempts to send the last heartbeat. The pause is needed because a send fails at once while the
     * client knows no broker.
     */
    private static final long LAST_HEARTBEAT_RETRY_MILLIS = 100;

    /** Number of consecutive heartbeats without an answer after which a warning is logged. */
    private static final int MAX_UNANSWERED = 10;

    private final Producer<String, byte[]> producer;
    private final String topic;
    private final ReportTopicProbe topicProbe;
    private final String incarnation;
    private final HeartbeatAckListener heartbeats;
    private final CommandTracer traces;
    private final String cluster;
    private final LogThrottle throttle = new LogThrottle();
    private final Map<String, LongFunction<@Nullable Report>> waiting = new LinkedHashMap<>();
    private final Set<String> inFlight = new HashSet<>();

    /** Keys of reports that are repeated after the next acknowledged heartbeat. */
    private final Set<String> unsent = new LinkedHashSet<>();

    private int unanswered;
    private long sequence;

    /** The heartbeat in the last acknowledged report of the served API; null = there is none. */
    private volatile @Nullable Heartbeat stored;

    /**
     * Whether the final heartbeat was requested. Any later heartbeat would make readers assume that the agent is still
     * running.
     */
    private boolean leaving;

    private boolean closed;

    /** Receives the sequence number of each acknowledged heartbeat, and a monotonic time just before it was sent. */
    public interface HeartbeatAckListener {
        void heartbeat(long sequence, long sentNanos);
    }

    /**
     * Creates the producer.
     *
     * @param incarnation random id of this process
     * @param heartbeats called from the producer's thread
     * @param traces traces of the commands that the reports refer to
     */
    public ReportProducer(
            AgentKafkaSettings kafka, String incarnation, HeartbeatAckListener heartbeats, CommandTracer traces) {
        this(
                new KafkaProducer<>(
                        kafka.with(settings(), Map.of()), new StringSerializer(), new ByteArraySerializer()),
                kafka.cluster(),
                incarnation,
                heartbeats,
                traces);
    }

    ReportProducer(
            Producer<String, byte[]> producer,
            String cluster,
            String incarnation,
            HeartbeatAckListener heartbeats,
            CommandTracer traces) {
        this.producer = producer;
        this.traces = traces;
        this.cluster = cluster;
        this.topic = Topics.reports(cluster);
        this.topicProbe = new ReportTopicProbe(producer, topic, throttle);
        this.incarnation = incarnation;
        this.heartbeats = heartbeats;
    }

    /**
     * Returns whether Kafka accepts reports. Sends an empty record and waits for the acknowledgement, as the Kafka user
     * may be allowed to read but not to write. Call this method only once the cluster is known to have joined: a broker
     * might otherwise auto-create the topic with the wrong settings.
     */
    public boolean isTopicWritable() throws InterruptedException {
        return topicProbe.isWritable();
    }

    /**
     * Returns the producer settings. Sending one request at a time keeps the reports in order, and readers drop
     * duplicates by sequence number.
     *
     * <p>Idempotence is off: after a broker was briefly fenced, an idempotent producer can fail with
     * OUT_OF_ORDER_SEQUENCE_NUMBER for ever, and the cluster of a silent agent counts as lost.
     *
     * <p>{@code max.block.ms} is 0: a client that reaches no broker drops the topic's metadata, and would otherwise
     * block the caller for a minute and then fail anyway.
     */
    private static Map<String, String> settings() {
        return Map.of(
                "acks", "all",
                "enable.idempotence", "false",
                "max.in.flight.requests.per.connection", "1",
                "linger.ms", "5",
                "max.block.ms", "0",
                "delivery.timeout.ms", Integer.toString(Integer.MAX_VALUE),
                "request.timeout.ms", "5000",
                "retry.backoff.ms", "20",
                "buffer.memory", Integer.toString(4 * 1024 * 1024));
    }

    @Override
    public void heartbeat(Heartbeat heartbeat) {
        countUnanswered();
        offer(Report.HEARTBEAT_KEY, n -> Report.of(incarnation, n, heartbeat.withoutRepeatsOf(stored)));
    }

    /** Reports what the API server serves, under a key that later heartbeats do not overwrite. */
    public void api(Heartbeat heartbeat, ServedApi api) {
        offer(Report.API_KEY, n -> Report.of(incarnation, n, heartbeat, api));
    }

    /** Reports the retained claims, under a key that later heartbeats do not overwrite. */
    public void expiring(Heartbeat heartbeat, List<ExpiringClaim> claims) {
        offer(Report.EXPIRING_KEY, n -> Report.of(incarnation, n, heartbeat, claims));
    }

    private synchronized void countUnanswered() {
        if (++unanswered == MAX_UNANSWERED) {
            LOG.warn("Kafka does not answer: reports are queued, and workloads keep running topic={}", topic);
        }
    }

    @Override
    public void component(ComponentReport report) {
        offer(key(report.component()), n -> Report.of(incarnation, n, report));
    }

    @Override
    public void forget(ComponentKey component) {
        traces.forget(component);
        offer(key(component), n -> null);
    }

    private static String key(ComponentKey component) {
        return Report.COMPONENT_KEY + component;
    }

    @Override
    public void node(NodeReport report) {
        offer(Report.NODE_KEY + report.name(), n -> Report.of(incarnation, n, report));
    }

    @Override
    public void links(LinkReport report) {
        offer(Report.LINKS_KEY + report.application(), n -> Report.of(incarnation, n, report));
    }

    @Override
    public void forgetLinks(AppKey application) {
        offer(Report.LINKS_KEY + application, n -> null);
    }

    @Override
    public void network(NetworkReport report) {
        offer(Report.NETWORK_KEY, n -> Report.of(incarnation, n, report));
    }

    /**
     * Sends the last heartbeat of an agent that stops, and waits until Kafka has acknowledged it or the time is over.
     * The heartbeat is sent without waiting for earlier ones, and repeated if it fails.
     *
     * @return whether Kafka has acknowledged it
     */
    public boolean sendFinalHeartbeat(Heartbeat heartbeat, Duration atMost) throws InterruptedException {
        synchronized (this) {
            leaving = true;
            waiting.keySet().removeIf(ReportProducer::hasHeartbeat);
        }
        long end = System.nanoTime() + atMost.toNanos();
        String why = "no answer";
        do {
            try {
                sendLast(heartbeat).get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
                return true;
            } catch (TimeoutException silent) {
                break;
            } catch (ExecutionException | KafkaException failed) {
                why = AuthFailureExplainer.explain(failed);
                TimeUnit.MILLISECONDS.sleep(LAST_HEARTBEAT_RETRY_MILLIS);
            }
        } while (end - System.nanoTime() > 0);
        LOG.warn(
                "Kafka did not take the last heartbeat: the cluster counts as lost unless another agent starts soon topic={}"
                        + " why={}",
                topic,
                why);
        return false;
    }

    private synchronized Future<RecordMetadata> sendLast(Heartbeat heartbeat) {
        return send(Report.HEARTBEAT_KEY, n -> Report.of(incarnation, n, heartbeat));
    }

    private synchronized void offer(String key, LongFunction<@Nullable Report> report) {
        if (leaving && hasHeartbeat(key)) {
            return;
        }
        waiting.remove(key);
        waiting.put(key, report);
        sendWaiting(key);
    }

    private static boolean hasHeartbeat(String key) {
        return key.equals(Report.HEARTBEAT_KEY) || key.equals(Report.API_KEY) || key.equals(Report.EXPIRING_KEY);
    }

    private void sendWaiting(String key) {
        LongFunction<@Nullable Report> report = waiting.get(key);
        if (report == null || inFlight.contains(key) || closed) {
            return;
        }
        waiting.remove(key);
        try {
            var _ = send(key, report);
        } catch (KafkaException refused) {
            failed(key, report, refused);
        }
    }

    private Future<RecordMetadata> send(String key, LongFunction<@Nullable Report> report) {
        inFlight.add(key);
        long number = ++sequence;
        Report body = report.apply(number);
        ProducerRecord<String, byte[]> outgoing = record(key, body);
        long sent = System.nanoTime();
        return producer.send(outgoing, (metadata, failure) -> {
            if (failure == null) {
                if (body != null && body.api() != null) {
                    stored = body.heartbeat();
                }
                acknowledged(key, number, sent);
            } else {
                failed(key, report, failure);
            }
        });
    }

    /**
     * Creates the Kafka record for a report. Only component reports get headers, because heartbeats belong to no trace
     * and make up most of the topic.
     */
    private ProducerRecord<String, byte[]> record(String key, @Nullable Report outgoing) {
        ProducerRecord<String, byte[]> record =
                new ProducerRecord<>(topic, key, outgoing == null ? null : Json.bytes(outgoing));
        ComponentReport component = outgoing == null ? null : outgoing.component();
        if (outgoing != null && component != null) {
            String trace = traces.of(cluster, component);
            String id = outgoing.incarnation() + "/" + outgoing.sequence();
            RecordHeaders.addTo(
                    record.headers(),
                    RecordHeaders.of("io.qonnect.report.v1", "agent-" + cluster, id, Instant.now(), trace));
        }
        return record;
    }

    private synchronized void acknowledged(String key, long number, long sent) {
        inFlight.remove(key);
        sendWaiting(key);
        if (key.equals(Report.HEARTBEAT_KEY)) {
            if (unanswered >= MAX_UNANSWERED) {
                LOG.info("Kafka answers again topic={}", topic);
            }
            unanswered = 0;
            heartbeats.heartbeat(number, sent);
            List<String> keysToResend = List.copyOf(unsent);
            unsent.clear();
            keysToResend.forEach(this::sendWaiting);
        }
    }

    /**
     * Queues a failed report to be sent again after the next acknowledged heartbeat. The report is dropped instead if
     * it is too large, or if a newer report with its key is waiting.
     */
    private synchronized void failed(String key, LongFunction<@Nullable Report> report, Exception failure) {
        inFlight.remove(key);
        if (failure instanceof RecordTooLargeException) {
            LOG.error("a report is too large and is dropped key={}", key, failure);
            sendWaiting(key);
            return;
        }
        String why = AuthFailureExplainer.explain(failure);
        boolean first = unsent.isEmpty();
        if (throttle.isDue(why, System.nanoTime()) || first) {
            LOG.warn("reports cannot be sent and will be repeated key={} why={}", key, why);
        }
        if (leaving && hasHeartbeat(key)) {
            return;
        }
        waiting.putIfAbsent(key, report);
        unsent.add(key);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        producer.close(Duration.ofSeconds(1));
    }
}
