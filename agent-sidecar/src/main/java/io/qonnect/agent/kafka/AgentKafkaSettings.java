package io.qonnect.agent.kafka;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Settings shared by both Kafka clients of an agent.
 *
 * @param quietInterval the interval of a quiet site; zero = the site is not quiet
 */
public record AgentKafkaSettings(KafkaConnectionSettings kafka, String cluster, Duration quietInterval) {
    /** The time that a request of a quiet site may take, in which TCP repeats a lost packet several times. */
    static final Duration SLOW_ANSWER = Duration.ofSeconds(20);

    boolean isQuiet() {
        return !quietInterval.isZero();
    }

    /**
     * Returns the given settings merged with those that both Kafka clients share. Client metrics are disabled, since
     * nobody reads them in a member cluster.
     */
    Map<String, Object> with(Map<String, String> own, Map<String, Duration> ifQuiet) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("client.id", "agent-" + cluster);
        settings.put("reconnect.backoff.max.ms", "1000");
        // give up on an unreachable broker before QONNECT's lead process considers the cluster lost
        settings.put("socket.connection.setup.timeout.ms", "2000");
        settings.put("socket.connection.setup.timeout.max.ms", "2000");
        settings.put("metric.reporters", "");
        settings.put("enable.metrics.push", "false");
        if (isQuiet()) {
            Stream.of(ofQuietSite(), ifQuiet)
                    .forEach(
                            times -> times.forEach((name, time) -> settings.put(name, Long.toString(time.toMillis()))));
        }
        return kafka.client(settings);
    }

    /** Returns the times that keep a client from paying for new TLS handshakes, and from using a connection that a NAT may have forgotten. */
    private Map<String, Duration> ofQuietSite() {
        return Map.of(
                "request.timeout.ms",
                SLOW_ANSWER,
                "socket.connection.setup.timeout.max.ms",
                SLOW_ANSWER,
                "reconnect.backoff.max.ms",
                SLOW_ANSWER,
                "retry.backoff.max.ms",
                SLOW_ANSWER,
                "connections.max.idle.ms",
                quietInterval.plus(SLOW_ANSWER),
                "metadata.max.age.ms",
                Duration.ofHours(6));
    }
}
