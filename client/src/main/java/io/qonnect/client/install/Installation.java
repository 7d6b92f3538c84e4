package io.qonnect.client.install;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.kafka.BootstrapServerProbe;
import io.qonnect.client.kubectl.KubeContext;
import io.qonnect.client.kubectl.PortForward;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A federation that {@code install} has set up, as the user's machine remembers it.
 *
 * @param cluster the first cluster, whose Secrets have all other settings
 * @param kafka the members' address of Kafka, and the settings of the operator's user
 * @param certificateEnd when the certificate of the chart's broker expires; null = Kafka is the user's own
 */
public record Installation(
        String name,
        KubeContext cluster,
        KafkaConnectionSettings kafka,
        @Nullable Instant certificateEnd) {
    /** The time before its end in which {@code install} renews the broker's certificate unasked. */
    static final Duration RENEWAL_PERIOD = Duration.ofDays(180);
    /** The port of the listener {@code FORWARDED}. A broker tells clients where to connect, so the local port must be the same. */
    private static final int FORWARDED_PORT = 19096;

    /** Returns the operator's access. If this machine cannot reach the members' address, as under Docker Desktop, kubectl forwards a port. */
    public KafkaConnectionSettings connect() {
        if (certificateEnd == null || BootstrapServerProbe.any(kafka.bootstrapServers())) {
            return kafka;
        }
        String forwarded = "127.0.0.1:" + FORWARDED_PORT;
        if (!BootstrapServerProbe.any(forwarded)) {
            PortForward.open(cluster, "pod/" + BundledBroker.WORKLOAD + "-0", FORWARDED_PORT, FORWARDED_PORT);
        }
        return new KafkaConnectionSettings(forwarded, kafka.security());
    }

    /** Reads the administrator's settings from the first cluster; empty = somebody else manages Kafka's users. */
    public Optional<KafkaConnectionSettings> administrator() {
        return Optional.of(new KafkaCredentials(new ClusterSecrets(cluster)).settings(KafkaCredentials.ADMIN))
                .filter(settings -> !settings.isEmpty())
                .map(settings -> new KafkaConnectionSettings(connect().bootstrapServers(), settings));
    }

    /** Returns the command that upgrades or repairs this installation. */
    public String command() {
        return SuggestedCommandFormatter.PROGRAM + " install " + name + " --kube-context "
                + SuggestedCommandFormatter.shellQuote(cluster.name());
    }

    public Optional<String> expiryNotice(Instant now) {
        return Optional.ofNullable(certificateEnd)
                .filter(end -> end.isBefore(now.plus(RENEWAL_PERIOD)))
                .map(end -> "Kafka's certificate is valid until " + end
                        + ", and no member can connect after that. Renew it: " + command());
    }
}
