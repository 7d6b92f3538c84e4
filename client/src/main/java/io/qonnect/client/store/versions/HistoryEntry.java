package io.qonnect.client.store.versions;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.SealedSpecComparison;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A version of an application, with a summary of what the version changed.
 *
 * @param generation its offset in {@code specs}
 * @param at when it was published; null = not known
 * @param author who published it; null = not specified
 * @param inForce whether it is the newest version
 * @param deleted whether it is a deletion
 * @param change a few words on how it differs from the previous version; null = the previous version is not kept
 */
public record HistoryEntry(
        long generation,
        @Nullable Instant at,
        @Nullable String author,
        boolean inForce,
        boolean deleted,
        @Nullable String change) {

    /** Returns one entry per kept version of an application, oldest first. */
    public static List<HistoryEntry> of(VersionHistory versions) {
        List<ApplicationVersionMetadata> all = versions.all();
        List<HistoryEntry> entries = new ArrayList<>();
        for (int i = all.size() - 1; i >= 0; i--) {
            ApplicationVersionMetadata version = all.get(i);
            String change = change(versions, version, all.subList(i + 1, all.size()));
            entries.add(new HistoryEntry(
                    version.generation(), version.at(), version.author(), i == 0, version.deleted(), change));
        }
        return entries;
    }

    /**
     * Describes in a few words what a version changed; null = no earlier version is kept.
     *
     * @param earlier the versions before it, newest first
     */
    private static @Nullable String change(
            VersionHistory versions, ApplicationVersionMetadata version, List<ApplicationVersionMetadata> earlier) {
        if (version.deleted()) {
            return "deleted";
        }
        if (earlier.isEmpty()) {
            return null;
        }
        ApplicationSpec content = versions.content(version);
        for (ApplicationVersionMetadata other : earlier) {
            if (other.hash().equals(version.hash()) && versions.content(other).hasSameMetadata(content)) {
                return "back to " + other.generation();
            }
        }
        return versions.spec(earlier.get(0))
                .map(before -> change(before, content))
                .orElse("published anew");
    }

    private static String change(ApplicationSpec before, ApplicationSpec after) {
        List<String> parts = new ArrayList<>();
        addNames(
                parts,
                "added",
                after.components().stream()
                        .filter(c -> before.component(c.name()).isEmpty()));
        addNames(
                parts,
                "changed",
                after.components().stream()
                        .filter(c -> before.component(c.name())
                                .filter(old -> !isSame(old.withMovedTo(c.movedTo()), c))
                                .isPresent()));
        addNames(
                parts,
                "removed",
                before.components().stream()
                        .filter(c -> after.component(c.name()).isEmpty()));
        Map<String, String> moved = before.movesByHand();
        addNames(
                parts,
                "moved",
                after.components().stream()
                        .filter(c -> c.movedTo() != null && !c.movedTo().equals(moved.get(c.name()))));
        addNames(
                parts,
                "handed back",
                after.components().stream().filter(c -> c.movedTo() == null && moved.containsKey(c.name())));
        if (!before.labels().equals(after.labels())) {
            parts.add("changed labels");
        }
        if (!before.qos().equals(after.qos())) {
            parts.add("changed qos");
        }
        if (!Objects.equals(before.rollout(), after.rollout())) {
            parts.add("changed rollout");
        }
        return parts.isEmpty() ? "changed settings" : String.join("; ", parts);
    }

    private static void addNames(List<String> parts, String verb, Stream<ComponentSpec> components) {
        List<String> names = components.map(ComponentSpec::name).toList();
        if (!names.isEmpty()) {
            parts.add(verb + " " + (names.size() > 3 ? names.size() + " components" : String.join(", ", names)));
        }
    }

    private static boolean isSame(ComponentSpec before, ComponentSpec after) {
        return SealedSpecComparison.withoutCiphertext(before).equals(SealedSpecComparison.withoutCiphertext(after));
    }
}
