package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.changes.seal.DocumentSealer;
import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.Documents;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests that the API writes only sealed values in a federation that seals. */
class SealingTest {
    private static final String SHOP = "/applications/hello/shop";
    private static final String DOCUMENT = Documents.withSecret("hello", "shop", "first-password");

    private final Keyring keys = Keyring.generate();

    @AutoClose
    private final RecordedGateway gateway = new RecordedGateway();

    private final ApiClient api = gateway.as("team");

    @Test
    void tellsThePublicKeyOnceThereIsOne() {
        api.get("/sealing").is(404);
        announce(false);

        assertThat(api.get("/sealing").is(200).text()).contains(keys.newest().text());
    }

    @Test
    void sealsBeforeItWritesUnlessSealingIsUndone() throws Exception {
        announce(false);
        api.send("POST", "/applications", DOCUMENT).is(202);
        assertThat(gateway.written().get(0).value()).doesNotContain("first-password");
        assertThat(opened(0)).contains("first-password");

        announce(true);
        api.send("POST", "/applications", DOCUMENT).is(202);
        assertThat(gateway.written().get(1).value()).isEqualTo(DOCUMENT);
    }

    @Test
    void anEditKeepsSealedValuesAndSealsNewOnes() throws Exception {
        announce(false);
        api.send("POST", "/applications", DOCUMENT).is(202);
        String masked = api.get(SHOP + "/spec").text();
        assertThat(masked).doesNotContain("sealed:");

        gateway.as("viewer")
                .send("PUT", SHOP + "?keepSecrets=true&dryRun=true", masked)
                .is(403);
        api.send("PUT", SHOP + "?keepSecrets=true", masked).is(202);
        api.send(
                        "PUT",
                        SHOP + "?keepSecrets=true",
                        masked.replace(" data:", " stringData:").replace("'***'", "second-password"))
                .is(202);

        assertThat(opened(1)).contains("first-password");
        assertThat(opened(2)).contains("second-password");
        assertThat(gateway.written().toString()).doesNotContain("-password");
        assertThat(api.send("PUT", SHOP, masked).is(422).text()).contains(ErrorCodes.MASKED_SECRET);
    }

    @Test
    void anEditKeepsAClearValueUnderData() {
        gateway.accept(DOCUMENT.replace("stringData", "data").replace("first-password", "Zmlyc3Q="));

        api.send("PUT", SHOP + "?keepSecrets=true", api.get(SHOP + "/spec").text())
                .is(202);

        assertThat(gateway.written().get(0).value()).contains("Zmlyc3Q=");
    }

    @Test
    void aPreviewSaysThatItCannotCompareValues() {
        announce(false);
        api.send("POST", "/applications", DOCUMENT).is(202);

        assertThat(api.send("PUT", SHOP + "?dryRun=true", DOCUMENT).is(200).text())
                .contains("sealed anew", "Nothing else differs")
                .doesNotContain("first-password", "sealed:");
    }

    @Test
    void refusesValuesOfAnotherFederation() {
        announce(false);
        byte[] foreign = DocumentSealer.seal(
                        DOCUMENT.getBytes(StandardCharsets.UTF_8),
                        "hello",
                        Keyring.generate().newest())
                .orElseThrow();

        assertThat(api.send("POST", "/applications", new String(foreign, StandardCharsets.UTF_8))
                        .is(422)
                        .text())
                .contains(ErrorCodes.SEALED_KEY)
                .doesNotContain("sealed:");
        assertThat(gateway.written()).isEmpty();
    }

    private void announce(boolean undone) {
        gateway.add(
                Topics.KEYS, SealingStatus.KEY, TestRecords.sealingStatus(keys.newest(), keys.keyIds(), false, undone));
    }

    private String opened(int record) throws IOException, SealException {
        JsonNode document = Json.mapper().readTree(gateway.written().get(record).value());
        SecretSealer.open(document, "hello", keys);
        return document.toString();
    }
}
