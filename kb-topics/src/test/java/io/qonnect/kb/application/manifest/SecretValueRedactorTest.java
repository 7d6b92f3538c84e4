package io.qonnect.kb.application.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecretValueRedactorTest {
    private final SecretValueRedactor values = SecretValueRedactor.of(List.of(object("Secret")));

    @Test
    void hidesEveryFormOfAValue() {
        assertThat(values.redact("hunter22, aHVudGVyMjI=, \"first \\\"line\\\"\\nsecond line\", second line"))
                .isEqualTo("***, ***, \"***\", ***");
    }

    @Test
    void hidesShortValuesOnlyAsWords() {
        assertThat(values.redact("pin 42 is refused with 422")).isEqualTo("pin *** is refused with 422");
    }

    @Test
    void containsPartsOfValues() {
        assertThat(List.of("hunter22", "second", "42")).allMatch(values::matchesSecret);
        assertThat(List.of("2", "", "other")).noneMatch(values::matchesSecret);
    }

    @Test
    void ignoresOtherKinds() {
        assertThat(SecretValueRedactor.of(List.of(object("ConfigMap"))).redact("42"))
                .isEqualTo("42");
    }

    private static ObjectNode object(String kind) {
        ObjectNode object = Json.mapper().createObjectNode().put("kind", kind);
        object.putObject("data").put("password", "aHVudGVyMjI=");
        object.putObject("stringData").put("pin", "42").put("empty", "").put("key", "first \"line\"\nsecond line");
        return object;
    }

    @Test
    void hidesTheValuesOfASecretThatACustomResourceHasAsATemplate() {
        ObjectNode resource = Json.mapper().createObjectNode().put("kind", "Object");
        resource.putObject("spec").set("manifest", object("Secret"));

        assertThat(SecretValueRedactor.of(List.of(resource)).redact("hunter22 is refused"))
                .isEqualTo("*** is refused");
    }
}
