package io.qonnect.kb.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretSealerTest {
    private final Keyring keys = Keyring.generate();

    private static JsonNode secret(String values) throws Exception {
        return Json.mapper().readTree(("{'kind':'Secret','metadata':{'name':'db'}," + values + "}").replace('\'', '"'));
    }

    private JsonNode sealed(String values) throws Exception {
        JsonNode secret = secret(values);
        SecretSealer.seal(secret, "shop", keys, clear -> List.of());
        return secret;
    }

    private static void assertRefused(SealException.Reason reason, ThrowingCallable call) {
        assertThatExceptionOfType(SealException.class)
                .isThrownBy(call)
                .satisfies(e -> assertThat(e.reason()).isEqualTo(reason))
                .withNoCause()
                .withMessageNotContaining("eyJ")
                .withMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'stringData':{'password':'hunter2'}",
                "'data':{'password':'aHVudGVyMg=='}",
                "'data':{},'stringData':{'a':'hunter2','b':''}",
                "'data':{'a':'aHVudGVyMg=='},'stringData':{}",
                "'data':{'a':'aHVudGVyMg==','b':''},'stringData':{'a':'hunter2','c':'sealed:ünï'}"
            })
    void openingGivesTheSecretThatWasSealed(String values) throws Exception {
        JsonNode secret = sealed(values);
        assertThat(secret.toString()).doesNotContain("hunter2", "aHVudGVyMg");
        assertThat(secret.path("stringData")).isEmpty();
        assertThat(SecretSealer.hasClearValues(secret)).isFalse();

        SecretSealer.open(secret, "shop", Keyring.parse(keys.rotated().toJson()));

        assertThat(secret).isEqualTo(secret(values));
    }

    @Test
    void equalValuesCompareEqualAcrossARotation() throws Exception {
        JsonNode first = sealed("'stringData':{'password':'hunter2'}");
        JsonNode again = secret("'stringData':{'password':'hunter2'}");
        SecretSealer.seal(again, "shop", keys.rotated(), clear -> List.of("${db.host}"));

        assertThat(again).isNotEqualTo(first);
        assertThat(SecretSealer.withoutCiphertext(again)).isEqualTo(SecretSealer.withoutCiphertext(first));
        assertThat(SecretSealer.withoutCiphertext(sealed("'stringData':{'password':'hunter3'}")))
                .isNotEqualTo(SecretSealer.withoutCiphertext(first));
    }

    @Test
    void neitherLengthNorDigestTellsPasswordsApart() throws Exception {
        List<SealedValue> values =
                SecretSealer.sealedValues(sealed("'stringData':{'a':'x','b':'x','c':'a much longer password'}"));

        assertThat(values)
                .extracting(value -> value.jwe().length())
                .containsOnly(values.get(0).jwe().length());
        assertThat(values).extracting(SealedValue::digest).doesNotHaveDuplicates();
    }

    @Test
    void dropsTheAnnotationThatRepeatsTheValuesAlsoInATemplate() throws Exception {
        ObjectNode secret = (ObjectNode) secret("'stringData':{'password':'hunter2'}");
        secret.withObject("/metadata/annotations")
                .put("kubectl.kubernetes.io/last-applied-configuration", secret.toString());
        JsonNode resource = Json.mapper().createObjectNode().set("template", secret);

        SecretSealer.seal(resource, "shop", keys.newest());

        assertThat(resource.toString()).doesNotContain("hunter2");
    }

    @Test
    void aValueOpensOnlyInItsPlaceAndWithItsKey() throws Exception {
        JsonNode secret = sealed("'stringData':{'password':'hunter2'}");
        ObjectNode renamed = secret.deepCopy();
        renamed.withObject("/metadata").put("name", "other");
        ObjectNode copied = secret.deepCopy();
        copied.withObject("/data").set("user", secret.at("/data/password"));

        assertRefused(SealException.Reason.WrongPlace, () -> SecretSealer.open(secret, "bank", keys));
        assertRefused(SealException.Reason.WrongPlace, () -> SecretSealer.open(renamed, "shop", keys));
        assertRefused(SealException.Reason.WrongPlace, () -> SecretSealer.open(copied, "shop", keys));
        assertRefused(SealException.Reason.UnknownKey, () -> SecretSealer.open(secret, "shop", Keyring.generate()));
    }

    @Test
    void refusesAChangedOrForeignHeader() throws Exception {
        String jwe = keys.newest().seal("here", new byte[] {1});

        assertRefused(
                SealException.Reason.Damaged,
                () -> keys.open("there", withHeader(jwe, header -> header.replace("here", "there"))));
        assertRefused(
                SealException.Reason.Damaged,
                () -> keys.open("here", withHeader(jwe, header -> header.replaceFirst("\"x\":\"[^\"]*\"", "\"x\":1"))));
        assertRefused(
                SealException.Reason.Malformed,
                () -> withHeader(jwe, header -> header.replaceFirst("\\{", "{\"zip\":\"DEF\",")));
        assertRefused(
                SealException.Reason.Malformed, () -> withHeader(jwe, header -> header.replace("ECDH-ES", "dir")));
        assertRefused(SealException.Reason.Malformed, () -> Envelope.parse(jwe.substring(0, jwe.length() - 1)));
        assertRefused(SealException.Reason.TooLarge, () -> Envelope.parse("a".repeat(5_000_000)));
    }

    private static Envelope withHeader(String jwe, UnaryOperator<String> change) throws SealException {
        int end = jwe.indexOf('.');
        String header =
                change.apply(new String(Base64.getUrlDecoder().decode(jwe.substring(0, end)), StandardCharsets.UTF_8));
        return Envelope.parse(
                Base64.getUrlEncoder().withoutPadding().encodeToString(header.getBytes(StandardCharsets.UTF_8))
                        + jwe.substring(end));
    }

    @Test
    void refusesKeysThatAreNone() {
        assertRefused(SealException.Reason.Malformed, () -> Keyring.parse("hunter2"));
        assertRefused(SealException.Reason.Malformed, () -> Keyring.parse("{\"keys\":[]}"));
        assertRefused(SealException.Reason.Malformed, () -> PublicSealingKey.parse("hunter2"));
        assertRefused(
                SealException.Reason.Malformed,
                () -> PublicSealingKey.parse("A".repeat(43)).seal("here", new byte[] {1}));
    }

    @Test
    void theStatusOfSealingHasThePublicKeyAsText() throws Exception {
        SealingStatus status = TestRecords.sealingStatus(keys.newest(), keys.keyIds(), false, false);

        assertThat(Json.text(status))
                .contains("\"publicKey\":\"" + keys.newest().text() + "\"");
        assertThat(Json.read(Json.bytes(status), SealingStatus.class)).isEqualTo(status);
    }
}
