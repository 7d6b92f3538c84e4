package io.qonnect.client.install;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.rights.KafkaAcls;
import org.jspecify.annotations.Nullable;

/** Derives the values of the chart {@code qonnect}. The options count first, then the values of the last run, then the recommended ones. */
final class FederationValues {
    static final String SERVERS = "control.kafka.bootstrapServers";
    private static final String TYPE = "kafka.external.type";

    private FederationValues() {}

    static ChartValues recommendedForAgents() {
        return new ChartValues().set("claimRetention", "24h").set("apiPatience", "15m");
    }

    static boolean hasBroker(ChartValues values) {
        return values.get("kafka.enabled").asBoolean(true);
    }

    /** Returns the values without addresses and Secrets. {@code earlier} is a missing node if there is no release. */
    static ChartValues of(String name, JsonNode earlier, ChartValues given, @Nullable OwnKafka own) {
        ChartValues values = new ChartValues()
                .set("agent", recommendedForAgents().json())
                .set("control.cloudEstimates", true)
                .set("control.requireDeclaredLabels", true)
                .set("control.sealing.enabled", true)
                .set("control.gateway.login", "kubernetes")
                .set("control.gateway.replicas", 1)
                .set("console.enabled", true)
                .merge(earlier);
        if (!earlier.isMissingNode()) {
            requireSameFederation(name, values, own);
        }
        if (given.get(TYPE).isTextual()
                && !given.get(TYPE).asText().equals(values.get(TYPE).asText("LoadBalancer"))) {
            values.remove(BundledBroker.HOST);
            values.remove(BundledBroker.PORT);
        }
        values.merge(given.json()).set("agent.cluster", name).set("join.enabled", false);
        if (own != null) {
            values.set("kafka.enabled", false)
                    .set(SERVERS, own.servers())
                    .set("agent.kafka.bootstrapServers", own.servers());
        }
        if (hasBroker(values) && values.get("kafka.storage").asText("default").isEmpty()) {
            throw RequestFailed.refused(
                    "kafka.storage is empty, so a restart of the broker would lose all applications and users. Install with a volume; `backup` and `restore` carry over what exists.");
        }
        if (!hasBroker(values) && values.get(SERVERS).isMissingNode()) {
            throw RequestFailed.usage("kafka.enabled is false. Name your Kafka with --bootstrap-servers.");
        }
        return values;
    }

    private static void requireSameFederation(String name, ChartValues earlier, @Nullable OwnKafka own) {
        String installed = earlier.get("agent.cluster").asText("local");
        if (!installed.equals(name)) {
            throw RequestFailed.refused("This cluster is installed as " + installed
                    + ", and cannot be renamed. Run `install " + installed + "`.");
        }
        if (own != null && hasBroker(earlier)) {
            throw RequestFailed.refused(
                    "This federation is stored in the chart's broker, which --bootstrap-servers would remove. Follow \"Go on to a replicated Kafka\" in docs/tasks/install.md.");
        }
    }

    static void nameSecrets(ChartValues values) {
        values.set("control.kafka.secret", KafkaCredentials.secretOf(KafkaAcls.Role.control))
                .set("control.gateway.kafkaSecret", KafkaCredentials.secretOf(KafkaAcls.Role.gateway))
                .set("control.signals.kafkaSecret", KafkaCredentials.secretOf(KafkaAcls.Role.feed))
                .set("agent.kafka.secret", KafkaCredentials.secretOf(KafkaAcls.Role.agent));
    }
}
