package io.qonnect.agent.kubernetes.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;

/**
 * Encodes request bodies as JSON that a YAML 1.1 parser reads as the same value, since API servers parse a server-side
 * apply as YAML. Such a parser does not support surrogate escapes, so characters beyond U+FFFF are written unescaped.
 * The parser also treats U+0085, U+2028 and U+2029 as line breaks and rejects other control characters, so all of these
 * characters are escaped.
 */
final class YamlSafeJsonEncoder {
    private YamlSafeJsonEncoder() {}

    static byte[] bytes(JsonNode value) {
        String json;
        try {
            json = Json.mapper().writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot encode a request's body", e);
        }
        StringBuilder text = new StringBuilder(json.length() + 16);
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            if (isEscaped(c)) {
                text.append(String.format("\\u%04x", (int) c));
            } else {
                text.append(c);
            }
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns whether a character has to be escaped. In JSON, such characters occur only inside strings. */
    private static boolean isEscaped(char c) {
        return (c >= 0x7F && c <= 0x9F) || c == '\u2028' || c == '\u2029' || c == '\uFEFF' || c >= '\uFFFE';
    }
}
