package io.qonnect.planner.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.manifest.EntryObjectFinder;
import io.qonnect.kb.application.manifest.ExternalDnsAnnotations;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Hides an entry from external-dns, or shows it again, in a cluster that must not get the newest wish. */
public final class EntryCommandEditor {
    private EntryCommandEditor() {}

    /** Whether a command runs an entry: Ingresses, routes or load balancers without pods. If so, keep it for {@link #amend}. */
    public static boolean isEntry(Command command) {
        return command.objects().stream().anyMatch(EntryObjectFinder::isEntryPoint)
                && command.objects().stream()
                        .noneMatch(object -> ManifestKind.names(ManifestKind::isWorkload)
                                .contains(object.path("kind").asText()));
    }

    /** Reissues the command {@code last} for a newer decision; null = the copy has another version than that command. */
    public static @Nullable Command amend(Command last, Copy copy) {
        if (last.generation() != copy.generation()) {
            return null;
        }
        List<JsonNode> objects = new ArrayList<>();
        for (JsonNode object : last.objects()) {
            ObjectNode edited = object.deepCopy();
            if (copy.unannounced()) {
                ExternalDnsAnnotations.hide(edited);
            } else {
                ExternalDnsAnnotations.unhide(edited);
            }
            objects.add(edited);
        }
        return last.withObjects(objects).withStamp(copy.stamp());
    }
}
