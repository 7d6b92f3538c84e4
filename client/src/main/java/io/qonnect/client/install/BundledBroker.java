package io.qonnect.client.install;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kubectl.KubeContext;
import io.qonnect.kb.application.ObjectIds;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Gives the chart's broker an address, a certificate for that address, and an administrator. */
record BundledBroker(ChartRelease release, Consumer<String> progress) {
    static final String WORKLOAD = "qonnect-kafka";
    static final String HOST = "kafka.external.host";
    static final String PORT = "kafka.external.port";
    private static final String SERVICE = "Service/qonnect-kafka-external";
    private static final String AUTHORITY = "qonnect-kafka-authority";
    private static final String CERTIFICATE = "qonnect-kafka-broker";
    private static final String KEY_STORE = "keystore.pem";
    private static final Duration ADDRESS_WAIT = Duration.ofSeconds(90);

    static String address(ChartValues values) {
        String host = values.get(HOST).asText();
        return (host.contains(":") ? "[" + host + "]" : host) + ":"
                + values.get(PORT).asInt();
    }

    /** Creates the Service among the rendered objects, and adds to the values what they lack of its address. */
    void expose(List<JsonNode> rendered, ChartValues values) {
        rendered.stream().filter(object -> ObjectIds.of(object).equals(SERVICE)).forEach(release::applyEarly);
        JsonNode spec = release.cluster().get(SERVICE).path("spec");
        boolean byNodes = spec.path("type").asText().equals("NodePort");
        if (byNodes) {
            values.set("kafka.external.nodePort", spec.at("/ports/0/nodePort"));
        }
        if (values.get(PORT).isMissingNode()) {
            values.set(PORT, spec.at(byNodes ? "/ports/0/nodePort" : "/ports/0/port"));
        }
        if (values.get(HOST).asText().isEmpty()) {
            values.set(HOST, byNodes ? nodeAddress(release.cluster().list("nodes", "")) : balancerAddress());
        }
        progress.accept("Members reach Kafka at " + address(values) + ", with TLS and a password.");
        if (byNodes) {
            progress.accept(
                    "  If that address is one node's, members depend on that node. A DNS name for several nodes is safer: --address NAME");
        }
        if (!spec.has("loadBalancerSourceRanges") && !isPrivate(values.get(HOST).asText())) {
            progress.accept("  That address may be public. Limit who can connect with "
                    + (byNodes ? "a firewall." : "--allow-from CIDR."));
        }
    }

    private static boolean isPrivate(String host) {
        return host.matches("(10|172\\.(1[6-9]|2[0-9]|3[01])|192\\.168)(\\.[0-9]+)+|f[cd]..:.*");
    }

    /** Returns the address of the oldest ready node, which an autoscaler is least likely to remove. */
    static String nodeAddress(List<JsonNode> nodes) {
        List<JsonNode> addresses = nodes.stream()
                .filter(node -> RolloutCheck.condition(node, "Ready", "True").isPresent())
                .sorted(Comparator.comparing(
                        node -> node.at("/metadata/creationTimestamp").asText()))
                .flatMap(node -> node.at("/status/addresses").valueStream())
                .toList();
        return Stream.of("ExternalIP", "InternalIP")
                .flatMap(type -> addresses.stream()
                        .filter(one -> one.path("type").asText().equals(type)))
                .map(one -> one.path("address").asText())
                .findFirst()
                .orElseThrow(() -> RequestFailed.notAccepted("No ready node has an address. Name one with --address."));
    }

    private String balancerAddress() {
        Poller poller = new Poller(progress);
        do {
            JsonNode ingress = release.cluster().get(SERVICE).at("/status/loadBalancer/ingress/0");
            String address = ingress.path("hostname").asText(ingress.path("ip").asText());
            if (!address.isEmpty()) {
                return address;
            }
        } while (poller.retry(ADDRESS_WAIT, List.of("Kafka's load balancer has no address yet")));
        throw RequestFailed.notAccepted(
                "Kafka's load balancer got no address. If the cluster has no load balancers, add --node-port. Otherwise see `kubectl -n "
                        + KubeContext.NAMESPACE + " describe " + SERVICE + "`.");
    }

    /** Stores what the broker lacks of its Secrets, and returns the end of its certificate. A new certificate has the same authority, so no member notices it. */
    Instant secure(ChartValues values, Set<InstallRequest.Renewal> renewals) {
        ClusterSecrets secrets = new ClusterSecrets(release.cluster());
        Instant now = Instant.now();
        KeyedCertificate authority = parse(
                AUTHORITY,
                secrets.update(
                        AUTHORITY,
                        stored -> stored.isEmpty()
                                ? Map.of(
                                        KEY_STORE,
                                        KeyedCertificate.newAuthority(now).keyStore())
                                : stored));
        List<String> hosts = List.of(
                values.get(HOST).asText(),
                "qonnect-kafka-bootstrap",
                "qonnect-kafka-bootstrap." + KubeContext.NAMESPACE + ".svc",
                "127.0.0.1");
        Predicate<KeyedCertificate> stays = old -> !renewals.contains(InstallRequest.Renewal.certificate)
                && old.isIssued(authority, hosts)
                && old.end().isAfter(now.plus(Installation.RENEWAL_PERIOD));
        Map<String, String> broker = secrets.update(
                CERTIFICATE,
                stored -> !stored.isEmpty() && stays.test(parse(CERTIFICATE, stored))
                        ? stored
                        : Map.of(KEY_STORE, authority.issue(hosts, now).keyStore()));
        String password = new KafkaCredentials(secrets)
                .ensurePassword(
                        KafkaCredentials.ADMIN,
                        renewals.contains(InstallRequest.Renewal.passwords),
                        secret -> Map.of(
                                "security.protocol",
                                "SASL_SSL",
                                "ssl.truststore.type",
                                "PEM",
                                "ssl.truststore.certificates",
                                authority.trustStore(),
                                "sasl.mechanism",
                                "PLAIN",
                                "sasl.jaas.config",
                                "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%s\";"
                                        .formatted(KafkaCredentials.userOf(KafkaCredentials.ADMIN), secret)));
        values.set("kafka.external.checksum", ChartValues.checksum(List.of(broker, password)));
        return parse(CERTIFICATE, broker).end();
    }

    private static KeyedCertificate parse(String name, Map<String, String> secret) {
        return KeyedCertificate.parse(name, secret.getOrDefault(KEY_STORE, ""));
    }
}
