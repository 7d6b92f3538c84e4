package io.qonnect.client.rights.strimzi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.qonnect.client.rights.KafkaAcls;
import io.qonnect.client.rights.KafkaAcls.AclRule;
import io.qonnect.client.rights.KafkaAcls.Role;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class StrimziUserGeneratorTest {
    @Test
    void writesCompleteObjectForAgent() {
        JsonNode user = object(Role.agent, "User:edge-7");
        assertThat(user.at("/apiVersion").asText()).isEqualTo("kafka.strimzi.io/v1");
        assertThat(user.at("/kind").asText()).isEqualTo("KafkaUser");
        assertThat(user.at("/metadata/name").asText()).isEqualTo("edge-7");
        assertThat(user.at("/metadata/labels").toString()).isEqualTo("{\"strimzi.io/cluster\":\"events\"}");
        assertThat(user.at("/spec/authentication/type").asText()).isEqualTo("scram-sha-512");
        assertThat(user.at("/spec/authorization").toString())
                .isEqualTo(
                        "{\"type\":\"simple\",\"acls\":["
                                + "{\"resource\":{\"type\":\"topic\",\"name\":\"qonnect.commands.edge-7.v1\",\"patternType\":\"literal\"},\"operations\":[\"Read\"]},"
                                + "{\"resource\":{\"type\":\"topic\",\"name\":\"qonnect.reports.edge-7.v1\",\"patternType\":\"literal\"},\"operations\":[\"Write\"]}]}");
    }

    /** Strimzi removes every right that the KafkaUser object does not list. */
    @ParameterizedTest
    @EnumSource(Role.class)
    void grantsAllRightsOfTheRole(Role role) {
        List<String> rules = StreamSupport.stream(
                        object(role, "User:somebody")
                                .at("/spec/authorization/acls")
                                .spliterator(),
                        false)
                .map(StrimziUserGeneratorTest::rule)
                .toList();
        assertThat(rules)
                .containsExactlyElementsOf(KafkaAcls.of(role, "edge-7").stream()
                        .map(StrimziUserGeneratorTest::rule)
                        .toList());
    }

    @Test
    void usesCertificateNameOfTlsUser() {
        JsonNode user = object(Role.lead, "User:CN=qonnect");
        assertThat(user.at("/metadata/name").asText()).isEqualTo("qonnect");
        assertThat(user.at("/spec/authentication/type").asText()).isEqualTo("tls");
    }

    @Test
    void refusesPrincipalWithInvalidName() {
        for (String principal : List.of("User:O'Neill", "User:a: b", "Group:ops", "qonnect", "User:")) {
            assertThat(StrimziUserGenerator.yaml(KafkaAcls.of(Role.lead, ""), principal, "events"))
                    .as(principal)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "events-kafka-bootstrap.kafka.svc:9093, events",
        "events-kafka-bootstrap:9092, events",
        "'my-own-kafka-external-bootstrap.kafka.svc:9094,other:9092', my-own",
        "kafka.example.org:9092, my-cluster",
        "'', my-cluster"
    })
    void findsKafkaNameInServiceAddress(String servers, String kafka) {
        assertThat(StrimziUserGenerator.kafkaAt(servers)).isEqualTo(kafka);
    }

    private static JsonNode object(Role role, String principal) {
        String yaml = StrimziUserGenerator.yaml(KafkaAcls.of(role, "edge-7"), principal, "events")
                .orElseThrow();
        return new ObjectMapper().valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));
    }

    private static String rule(JsonNode rule) {
        return rule.at("/resource/type").asText() + " "
                + rule.at("/resource/name").asText() + " "
                + rule.at("/resource/patternType").asText().equals("prefix") + " " + rule.at("/operations");
    }

    private static String rule(AclRule right) {
        return right.resource() + " " + right.name() + " " + right.prefix() + " "
                + new ObjectMapper().valueToTree(right.operations());
    }
}
