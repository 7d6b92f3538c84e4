package io.qonnect.client.changes.input;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.EntrySpec;
import io.qonnect.kb.application.manifest.ToolMarks;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prepares the document of a stored version for publishing it again. Earlier releases applied objects that Argo CD or
 * Flux are told to skip, or to run only at a deletion or failure. The reader now leaves such objects out, which would
 * delete a claim or refuse the version.
 */
public final class StoredDocumentUpgrader {
    private StoredDocumentUpgrader() {}

    /**
     * Returns a copy in which such an object has lost its mark, so that it stays in the application. A marked Job is
     * left out instead, because running it again may wipe data.
     */
    public static ObjectNode upgrade(ObjectNode stored) {
        ObjectNode document = stored.deepCopy();
        if (document.at("/spec/components") instanceof ArrayNode components) {
            components.forEach(StoredDocumentUpgrader::upgradeComponent);
            components.removeIf(
                    component -> component.path("manifests") instanceof ArrayNode manifests && manifests.isEmpty());
        }
        return document;
    }

    private static void upgradeComponent(JsonNode component) {
        if (component.path("manifests") instanceof ArrayNode manifests) {
            manifests.removeIf(manifest ->
                    isLeftOut(manifest) && manifest.path("kind").asText().equals("Job"));
            manifests
                    .valueStream()
                    .filter(StoredDocumentUpgrader::isLeftOut)
                    .forEach(StoredDocumentUpgrader::removeMarks);
        }
        // backups of earlier releases name a tenant's first cluster here, which the reader refuses
        if (component.path("entry") instanceof ObjectNode entry
                && entry.path("policy").asText().equals(EntrySpec.Policy.Follows.name())) {
            entry.remove("cluster");
        }
    }

    private static boolean isLeftOut(JsonNode manifest) {
        return ToolMarks.lifecycleMark(manifest)
                .filter(mark -> mark.effect() != ToolMarks.Effect.InstallHook)
                .isPresent();
    }

    private static void removeMarks(JsonNode manifest) {
        boolean kept = ToolMarks.keeps(manifest);
        for (ToolMarks.Mark mark : ToolMarks.of(manifest)) {
            if (mark.isHook() || mark.effect() == ToolMarks.Effect.Skip) {
                Stream.of("/metadata/annotations", "/metadata/labels")
                        .map(manifest::at)
                        .filter(JsonNode::isObject)
                        .forEach(marks -> ((ObjectNode) marks).remove(mark.key()));
            }
        }
        // the mark that skips an object also protects it from deletion
        if (kept && !ToolMarks.keeps(manifest)) {
            manifest.withObject("/metadata/annotations")
                    .put(
                            "argocd.argoproj.io/sync-options",
                            Stream.of(
                                            manifest.at("/metadata/annotations")
                                                    .path("argocd.argoproj.io/sync-options")
                                                    .asText(),
                                            "Prune=false,Delete=false")
                                    .filter(options -> !options.isEmpty())
                                    .collect(Collectors.joining(",")));
        }
    }
}
