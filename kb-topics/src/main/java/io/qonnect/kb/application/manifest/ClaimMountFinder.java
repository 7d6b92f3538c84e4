package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.camel.CamelManifestInspector;
import io.qonnect.kb.camel.CamelTraitEditor;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the PersistentVolumeClaims that the pods of an object mount, as far as its manifest shows. */
public final class ClaimMountFinder {

    /** Matches the claim in a volume of Camel K's trait {@code mount}: {@code NAME:/path}, also in a list as text. */
    private static final Pattern CAMEL_VOLUME = Pattern.compile("(?:^|[\\[,\"'\\s])([a-z0-9][-a-z0-9.]*):/");

    private ClaimMountFinder() {}

    /**
     * Returns the names of the claims. Volumes count at any depth of the spec, because custom resources embed them in
     * places of their own.
     */
    public static SortedSet<String> of(JsonNode manifest) {
        SortedSet<String> names = new TreeSet<>();
        JsonNode spec = manifest.path("spec");
        Set<String> replacedByTemplates = new HashSet<>();
        spec.path("volumeClaimTemplates")
                .forEach(template ->
                        replacedByTemplates.add(template.at("/metadata/name").asText()));
        for (JsonNode volume : spec.findParents("persistentVolumeClaim")) {
            JsonNode name = volume.at("/persistentVolumeClaim/claimName");
            if (name.isTextual()
                    && !replacedByTemplates.contains(volume.path("name").asText("-"))) {
                names.add(name.asText());
            }
        }
        if (CamelManifestInspector.isIntegration(manifest)) {
            Matcher volume = CAMEL_VOLUME.matcher(
                    CamelTraitEditor.of(manifest, "mount").path("volumes").toString());
            while (volume.find()) {
                names.add(volume.group(1));
            }
        }
        return names;
    }
}
