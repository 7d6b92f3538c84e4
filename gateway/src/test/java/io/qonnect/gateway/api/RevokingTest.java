package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.disclosure.SentSecret;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.Topics;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RevokingTest {
    private static final String CLUSTER = "fog-energy";
    private static final String PATH = "/clusters/" + CLUSTER;

    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    private final ApiClient admin = gateway.as("admin");

    @Test
    void letsOnlyOperatorsRevoke() {
        gateway.as("viewer").send("POST", PATH + "/revoke", "").is(403);
        assertThat(admin.send("POST", PATH + "/revoke?dryRun=true", "")
                        .is(200)
                        .json()
                        .path("moves"))
                .isNotEmpty();
        assertThat(gateway.written()).isEmpty();

        admin.send("POST", PATH + "/revoke", "").is(202);

        assertThat(gateway.written())
                .singleElement()
                .extracting(RecordedGateway.Written::value)
                .asString()
                .contains("\"revoked\":true");
    }

    @Test
    void showsARevokedClusterAndDoesNotOpenIt() {
        gateway.add(Topics.CLUSTERS, CLUSTER, Map.of("name", CLUSTER, "tier", "fog", "revoked", true));

        assertThat(admin.get(PATH).is(200).json().at("/card/state").asText()).isEqualTo("Revoked");
        assertThat(admin.get("/overview").is(200).json().path("findings").toString())
                .contains(CLUSTER + " is revoked")
                .doesNotContain("uncordon " + CLUSTER, "Bring " + CLUSTER);
        assertThat(admin.send("POST", PATH + "/uncordon", "").text()).contains("is revoked");
        assertThat(admin.send("PUT", PATH + "/values", "{\"cordoned\": \"false\"}")
                        .text())
                .contains("is revoked");
        assertThat(gateway.written()).isEmpty();
    }

    @Test
    void previewsNothingForARemovedCluster() {
        gateway.add(
                Topics.CLUSTERS, CLUSTER, Map.of("name", CLUSTER, "tier", "fog", "revoked", true, "forgotten", true));

        admin.send("POST", PATH + "/revoke?dryRun=true", "").is(404);
    }

    @Test
    void listsNoSecretOfAnotherNamespace() {
        for (SentSecret sent : List.of(
                new SentSecret(CLUSTER, AppKey.parse(RecordedGateway.OWN), "Secret/own"),
                new SentSecret(CLUSTER, AppKey.parse("bookinfo"), "Secret/foreign"),
                new SentSecret("removed", AppKey.parse("bookinfo"), "Secret/foreign"))) {
            gateway.add(Topics.SENT_SECRETS, sent.key(), sent);
        }

        assertThat(admin.get(PATH + "/secrets").is(200).text()).contains("Secret/own", "Secret/foreign");
        assertThat(gateway.as("team").get(PATH + "/secrets").is(200).text())
                .contains("Secret/own")
                .doesNotContain("foreign", "bookinfo");
        admin.get("/clusters/removed/secrets").is(200);
        gateway.as("team").get("/clusters/removed/secrets").is(404);
    }
}
