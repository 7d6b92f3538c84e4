package io.qonnect.agent;

import io.qonnect.agent.data.kubernetes.KubeDataCluster;
import io.qonnect.agent.reconcile.fields.NameMapping;
import io.qonnect.connections.EnvironmentReader;
import io.qonnect.connections.TimeoutProfile;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.quantity.DurationParser;
import io.qonnect.kb.report.Heartbeat;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Settings of the agent, read from environment variables.
 *
 * @param kafka addresses and credentials of Kafka ({@code QONNECT_BOOTSTRAP_SERVERS}, {@code QONNECT_KAFKA_CONFIG})
 * @param cluster name of the member cluster ({@code QONNECT_CLUSTER})
 * @param kubeconfig path of the kubeconfig; null = use the credentials of the pod ({@code QONNECT_KUBECONFIG})
 * @param heartbeat interval of the heartbeats: 1 s, or 250 ms with {@code QONNECT_PROFILE=fast}
 * @param quietInterval interval of heartbeats, fetches and probes while nothing changes; zero = the usual ones ({@code QONNECT_HEARTBEAT_INTERVAL})
 * @param systemId name of the QONNECT installation ({@code QONNECT_SYSTEM_ID}, default {@code qonnect})
 * @param namespaceStays how long an empty namespace is kept after its components moved away, as they may come back: 60
 *     s ({@code QONNECT_NAMESPACE_STAYS_SECONDS})
 * @param claimRetention how long a volume claim with data is kept instead of being deleted; zero = not at all
 *     ({@code QONNECT_CLAIM_RETENTION})
 * @param apiPatience how long the API server may be silent before the cluster counts as lost ({@code QONNECT_API_PATIENCE})
 * @param names this cluster's names for classes and registries ({@code QONNECT_MAP_*})
 * @param moverImage image of the Jobs that move data ({@code QONNECT_MOVER_IMAGE})
 * @param latencyTo unresolved address near the users of the cluster, to which latency is measured; null = no
 *     measurement ({@code QONNECT_LATENCY_TO})
 * @param probeAddress unresolved address at which the agents of other clusters test their connection to this cluster;
 *     null = no port is opened ({@code QONNECT_PROBE_ADDRESS})
 * @param readyFile file that is created when the agent is ready; null = none ({@code QONNECT_READY_FILE})
 */
record AgentSettings(
        KafkaConnectionSettings kafka,
        String cluster,
        @Nullable Path kubeconfig,
        Duration heartbeat,
        Duration quietInterval,
        String systemId,
        Duration namespaceStays,
        Duration claimRetention,
        Duration apiPatience,
        NameMapping names,
        String moverImage,
        @Nullable InetSocketAddress latencyTo,
        @Nullable InetSocketAddress probeAddress,
        @Nullable Path readyFile) {
    static final String CLUSTER = "QONNECT_CLUSTER";
    private static final String JOINED_NAME = "the name that the cluster joined with, a DNS label";
    private static final Pattern ADDRESS = Pattern.compile("([^\\s:/]+|\\[[0-9a-fA-F:.]+]):([1-9][0-9]{0,4})");

    /** The settings, or a list of all problems found in them. */
    record ParseResult(@Nullable AgentSettings settings, List<String> problems) {}

    static ParseResult of(Map<String, String> environment) {
        List<String> problems = new ArrayList<>();
        return of(environment, KafkaConnectionSettings.of(environment, problems), problems);
    }

    /**
     * Reads all settings but those of Kafka.
     *
     * @param problems those of the Kafka settings; further ones are added
     */
    static ParseResult of(Map<String, String> environment, KafkaConnectionSettings kafka, List<String> problems) {
        EnvironmentReader reader = new EnvironmentReader(environment, problems);
        String cluster = reader.required(CLUSTER, JOINED_NAME)
                .flatMap(set -> reader.parse(
                        CLUSTER, JOINED_NAME, text -> Optional.of(text).filter(DnsLabel::is)))
                .orElse("");
        TimeoutProfile profile = TimeoutProfile.of(environment, problems);
        String systemId = reader.systemId();
        Duration namespaceStays = Duration.ofSeconds(reader.number("QONNECT_NAMESPACE_STAYS_SECONDS", 0, 99_999, 60));
        Duration claimRetention = span(reader, "QONNECT_CLAIM_RETENTION");
        Duration apiPatience = span(reader, "QONNECT_API_PATIENCE");
        Duration quietInterval = reader.parse(
                        "QONNECT_HEARTBEAT_INTERVAL",
                        "a span of time from 1s to 2m, such as 60s",
                        text -> DurationParser.parse(text)
                                .value()
                                .filter(span -> span.compareTo(Heartbeat.USUAL_INTERVAL) >= 0
                                        && span.compareTo(Heartbeat.MAX_INTERVAL) <= 0))
                .filter(span -> !span.equals(Heartbeat.USUAL_INTERVAL))
                .orElse(Duration.ZERO);
        NameMapping names = NameMappingReader.read(reader);
        Path kubeconfig = kubeconfig(reader);
        InetSocketAddress latencyTo = address(reader, "QONNECT_LATENCY_TO");
        InetSocketAddress probeAddress = address(reader, "QONNECT_PROBE_ADDRESS");
        Path readyFile = reader.readyFile();
        if (!problems.isEmpty()) {
            return new ParseResult(null, problems);
        }
        Duration heartbeat = profile.choose(Duration.ofSeconds(1), Duration.ofMillis(250));
        return new ParseResult(
                new AgentSettings(
                        kafka,
                        cluster,
                        kubeconfig,
                        heartbeat,
                        quietInterval,
                        systemId,
                        namespaceStays,
                        claimRetention,
                        apiPatience,
                        names,
                        reader.optional("QONNECT_MOVER_IMAGE").orElse(KubeDataCluster.DEFAULT_IMAGE),
                        latencyTo,
                        probeAddress,
                        readyFile),
                problems);
    }

    private static Duration span(EnvironmentReader reader, String variable) {
        return reader.parse(
                        variable,
                        "a span of time with its unit, such as 24h",
                        text -> DurationParser.parse(text).value())
                .orElse(Duration.ZERO);
    }

    static @Nullable Path kubeconfig(EnvironmentReader reader) {
        return reader.path("QONNECT_KUBECONFIG", "a file that can be read", Files::isReadable)
                .orElse(null);
    }

    private static @Nullable InetSocketAddress address(EnvironmentReader reader, String variable) {
        return reader.parse(
                        variable,
                        "HOST:PORT, an IPv6 address in brackets",
                        text -> Optional.of(ADDRESS.matcher(text))
                                .filter(matcher -> matcher.matches() && Integer.parseInt(matcher.group(2)) <= 65_535)
                                .map(matcher -> InetSocketAddress.createUnresolved(
                                        matcher.group(1), Integer.parseInt(matcher.group(2)))))
                .orElse(null);
    }
}
