package io.qonnect.client.kafka;

import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.connections.kafka.AuthFailureExplainer;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.connections.kafka.topics.TopicAdmin;
import io.qonnect.kb.text.Phrases;
import io.qonnect.kb.topic.TopicFinding;
import io.qonnect.kb.topic.TopicSpec;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/** Inspects brokers and topics without changing anything. */
public final class KafkaInspector {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int SHORT_TIMEOUT_MILLIS = 2_000;

    private KafkaInspector() {}

    /** Returns the result for a Kafka that does not answer. */
    public static DiagnosisInput.Kafka unreachable(String bootstrap, String fault) {
        return new DiagnosisInput.Kafka(bootstrap, fault, false, 0, List.of(), -1, null, List.of());
    }

    /**
     * Finds out why Kafka gave no answer although its address accepts connections. Repeats a request with a short
     * timeout, to detect whether Kafka refuses this client.
     */
    public static DiagnosisInput.Kafka diagnoseTimeout(KafkaConnectionSettings kafka) {
        Map<String, Object> config = Map.of(
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                SHORT_TIMEOUT_MILLIS,
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                SHORT_TIMEOUT_MILLIS);
        try (Admin admin = Admin.create(kafka.client(config))) {
            get(admin.listTopics().names());
        } catch (KafkaException | IllegalStateException e) {
            Optional<String> refusal = AuthFailureExplainer.of(e);
            if (refusal.isPresent()) {
                return new DiagnosisInput.Kafka(
                        kafka.bootstrapServers(), refusal.get(), true, 0, List.of(), -1, null, List.of());
            }
        }
        return unreachable(kafka.bootstrapServers(), "it accepts connections and does not answer in time");
    }

    /**
     * Checks the settings of QONNECT's topics and of the brokers, and reads the offsets and consumer group lag that
     * {@code doctor} needs.
     *
     * @param clusters the clusters whose topics are included
     */
    public static DiagnosisInput.Kafka inspect(KafkaConnectionSettings kafka, Collection<String> clusters) {
        String bootstrap = kafka.bootstrapServers();
        Map<String, Object> config = Map.of(
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                (int) TIMEOUT.toMillis(),
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                (int) TIMEOUT.toMillis() / 2);
        List<TopicSpec> specs = new ArrayList<>(Topics.shared());
        clusters.forEach(cluster -> specs.addAll(Topics.ofCluster(cluster)));
        try (Admin admin = Admin.create(kafka.client(config))) {
            Set<String> wanted = specs.stream().map(TopicSpec::name).collect(Collectors.toSet());
            Set<String> existingTopics = get(admin.listTopics().names());
            long topics = existingTopics.stream().filter(wanted::contains).count();
            List<TopicFinding> findings = topics == 0 ? List.of() : new TopicAdmin(admin, TIMEOUT).check(specs);
            return new DiagnosisInput.Kafka(
                    bootstrap,
                    null,
                    false,
                    (int) topics,
                    findings,
                    existingTopics.contains(Topics.SPECS) ? offset(admin, Topics.SPECS, OffsetSpec.latest()) : -1,
                    existingTopics.contains(Topics.DECISIONS) ? extent(admin) : null,
                    topics == 0 ? List.of() : new ConsumerGroupInspector(admin, kafka).all());
        } catch (KafkaException | IllegalStateException e) {
            return unreachable(bootstrap, reason(e));
        }
    }

    private static DiagnosisInput.OffsetRange extent(Admin admin) {
        return new DiagnosisInput.OffsetRange(
                offset(admin, Topics.DECISIONS, OffsetSpec.earliest()),
                offset(admin, Topics.DECISIONS, OffsetSpec.latest()));
    }

    private static long offset(Admin admin, String topic, OffsetSpec where) {
        TopicPartition log = new TopicPartition(topic, 0);
        return get(admin.listOffsets(Map.of(log, where)).partitionResult(log)).offset();
    }

    static <T> T get(KafkaFuture<T> future) {
        try {
            return future.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw fault(e);
        } catch (TimeoutException e) {
            throw new IllegalStateException("no answer within " + TIMEOUT.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    static IllegalStateException fault(ExecutionException e) {
        return new IllegalStateException(reason(e.getCause() == null ? e : e.getCause()), e);
    }

    static IllegalStateException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("interrupted", e);
    }

    private static String reason(Throwable e) {
        String message = e.getMessage();
        String first = message == null ? "" : message.lines().findFirst().orElse("");
        String text = first.isEmpty() ? e.getClass().getSimpleName() : first;
        return Phrases.clause(text);
    }
}
