package io.qonnect.client.changes.input.helm;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads YAML that Helm prints and that is not published. Definitions of custom resources exceed the limits of an application. */
final class HelmDocuments {
    private HelmDocuments() {}

    static List<JsonNode> read(String name, String text) {
        List<JsonNode> documents = new ArrayList<>();
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                .setAllowDuplicateKeys(true)
                .build();
        try {
            for (Object document : new Load(settings).loadAllFromString(text)) {
                if (document != null) {
                    documents.add(Json.mapper().valueToTree(document));
                }
            }
        } catch (YamlEngineException e) {
            throw RequestFailed.refused(name + " is not YAML: " + SafeText.plain(String.valueOf(e.getMessage())));
        }
        return documents;
    }
}
