package io.qonnect.agent.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

class YamlSafeJsonEncoderTest {
    private static final int BLOCK = 0x1000;

    /** API servers read the body of a server-side apply as YAML 1.1, and other bodies as JSON. */
    @Test
    void readsTheSameAsYamlAndJson() throws UnreadableRecordException {
        for (int block = 0; block <= Character.MAX_CODE_POINT; block += BLOCK) {
            String text = characters(block);
            ObjectNode object = Json.mapper().createObjectNode();
            object.put("text", text).put("a" + text.substring(0, Math.min(text.length(), 100)), "key");

            byte[] body = YamlSafeJsonEncoder.bytes(object);

            assertThat(Json.read(body, ObjectNode.class)).isEqualTo(object);
            Map<String, Object> read = yaml().load(new String(body, StandardCharsets.UTF_8));
            assertThat(Json.mapper().<ObjectNode>valueToTree(read))
                    .as("characters from U+%04X", block)
                    .isEqualTo(object);
        }
    }

    @Test
    void keepsEmojis() {
        ObjectNode object = Json.mapper().createObjectNode().put("motd", "Welcome 🎉");

        assertThat(new String(YamlSafeJsonEncoder.bytes(object), StandardCharsets.UTF_8))
                .isEqualTo("{\"motd\":\"Welcome 🎉\"}");
    }

    private static String characters(int from) {
        StringBuilder text = new StringBuilder();
        for (int c = from; c < from + BLOCK; c++) {
            if (c < Character.MIN_SURROGATE || c > Character.MAX_SURROGATE) {
                text.appendCodePoint(c);
            }
        }
        return text.toString();
    }

    private static Yaml yaml() {
        return new Yaml(new SafeConstructor(new LoaderOptions()));
    }
}
