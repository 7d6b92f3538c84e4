package io.qonnect.admission.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.kb.application.FormatConversion;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ToolMarks;
import io.qonnect.kb.application.manifest.ToolMarks.Effect;
import io.qonnect.kb.application.manifest.ToolMarks.Mark;
import io.qonnect.kb.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Leaves out the objects that Helm, Argo CD or Flux would not apply in an installation, see {@link ToolMarks}. A hook
 * for a deletion may drop a database. Hooks for installations and upgrades stay.
 */
public final class HookFilter {
    /** Number of objects named in a note; further ones are only counted. */
    private static final int MAX_NAMED = 10;

    /** The value of {@code spec.hooks}. */
    public static final String ORDERED = "Ordered";

    private static final String HELM = "Helm";

    private final Map<String, List<String>> otherHooksByTool = new TreeMap<>();
    private final Map<String, List<String>> skippedByTool = new TreeMap<>();
    private final List<String> skippedIds = new ArrayList<>();
    private final List<String> helmInstallHooks = new ArrayList<>();
    private final boolean ordered;
    private int leftOut;

    public HookFilter(boolean ordered) {
        this.ordered = ordered;
    }

    /** Whether the hooks that stay run in their stages, and not together with all other objects. */
    public boolean isOrdered() {
        return ordered;
    }

    /** Whether the object must be left out. Also remembers the object, so that {@link #withNotes} can name it. */
    boolean shouldSkip(LocatedValue at) {
        JsonNode object = at.value();
        Optional<Mark> found = ToolMarks.lifecycleMark(object);
        if (found.isEmpty()) {
            return false;
        }
        Mark mark = found.get();
        String name = ToolMarks.describe(object, mark);
        if (mark.effect() == Effect.InstallHook) {
            // The notes are part of a version's hash. Released versions have one for Helm's hooks alone, so the hooks
            // of other tools are named by UnfollowedMark.
            if (!ordered && mark.tool().equals(HELM)) {
                helmInstallHooks.add(name);
            }
            return false;
        }
        if (mark.effect() == Effect.Skip) {
            skippedIds.add(ObjectIds.of(object));
            skippedIds.addAll(ObjectIds.claimsOf(object));
        }
        (mark.effect() == Effect.Skip ? skippedByTool : otherHooksByTool)
                .computeIfAbsent(mark.tool(), tool -> new ArrayList<>())
                .add(name);
        leftOut++;
        return true;
    }

    /** Returns the number of objects left out so far. */
    public int skippedCount() {
        return leftOut;
    }

    /**
     * Returns the notes in {@code other}, if any, plus notes that tell the user which objects were left out. Returns
     * {@code other} if there is nothing to add.
     */
    public @Nullable FormatConversion withNotes(@Nullable FormatConversion other) {
        List<String> notes = new ArrayList<>(other == null ? List.of() : other.notes());
        otherHooksByTool.forEach(
                (tool, names) -> notes.add("left out, as " + tool + " runs " + pronoun(names) + " only when "
                        + (tool.equals(HELM)
                                ? "a release is deleted, rolled back or tested"
                                : "a sync fails or an application is deleted")
                        + ": " + names(names)));
        skippedByTool.forEach(
                (tool, names) -> notes.add("left out, as " + tool + " skips " + pronoun(names) + ": " + names(names)));
        if (!helmInstallHooks.isEmpty()) {
            notes.add(
                    "applied together with all other objects, though Helm keeps an order: " + names(helmInstallHooks));
        }
        if (notes.isEmpty()) {
            return other;
        }
        boolean onlyHelm =
                skippedByTool.isEmpty() && otherHooksByTool.keySet().stream().allMatch(HELM::equals);
        String format = onlyHelm ? "a Helm chart with hooks" : "manifests with marks of Argo CD or Flux";
        return new FormatConversion(other == null ? format : other.from(), notes, skippedIds);
    }

    private static String pronoun(List<String> names) {
        return names.size() == 1 ? "it" : "them";
    }

    private static String names(List<String> names) {
        return Phrases.firstOf(names, MAX_NAMED);
    }
}
