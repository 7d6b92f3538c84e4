package io.qonnect.kb.application.reading.manifest;

import io.qonnect.kb.application.FormatConversion;
import io.qonnect.kb.reader.LocatedValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which Helm hooks in the output of {@code helm template} are applied. Install and upgrade hooks are applied
 * like any other object. Hooks for deletion, rollback or tests are left out: such a hook may drop a database.
 */
public final class HelmHooks {
    private static final String ANNOTATION = "helm.sh/hook";
    private static final Set<String> INSTALLS = Set.of("pre-install", "post-install", "pre-upgrade", "post-upgrade");

    /** Number of hooks named in a note; further ones are only counted. */
    private static final int MAX_NAMED_HOOKS = 10;

    private final List<String> skipped = new ArrayList<>();
    private final List<String> applied = new ArrayList<>();

    /**
     * Whether the object is a Helm hook that runs at neither install nor upgrade, and so must be left out. Also
     * remembers every hook, so that {@link #withNotes} can tell the user about it.
     */
    boolean shouldSkip(LocatedValue object) {
        String events = object.value()
                .path("metadata")
                .path("annotations")
                .path(ANNOTATION)
                .asText()
                .trim();
        if (events.isEmpty()) {
            return false;
        }
        boolean installs = Stream.of(events.split(",", -1))
                .map(event -> event.trim().toLowerCase(Locale.ROOT))
                .anyMatch(INSTALLS::contains);
        String name = object.value().path("kind").asText() + " "
                + object.value().path("metadata").path("name").asText() + " (" + events + ")";
        (installs ? applied : skipped).add(name);
        return !installs;
    }

    /** Returns the number of hooks left out so far. */
    public int skippedCount() {
        return skipped.size();
    }

    /**
     * Returns the notes in {@code other}, if any, plus notes that tell the user which Helm hooks were skipped or
     * applied. Returns null if {@code other} is null and there were no hooks.
     */
    public @Nullable FormatConversion withNotes(@Nullable FormatConversion other) {
        List<String> notes = new ArrayList<>(other == null ? List.of() : other.notes());
        if (!skipped.isEmpty()) {
            notes.add("left out, as Helm runs " + pronoun(skipped)
                    + " only when a release is deleted, rolled back or tested: " + names(skipped));
        }
        if (!applied.isEmpty()) {
            notes.add("applied together with all other objects, though Helm keeps an order: " + names(applied));
        }
        return notes.isEmpty()
                ? other
                : new FormatConversion(other == null ? "a Helm chart with hooks" : other.from(), notes);
    }

    private static String pronoun(List<String> hooks) {
        return hooks.size() == 1 ? "it" : "them";
    }

    private static String names(List<String> hooks) {
        String names = String.join(", ", hooks.subList(0, Math.min(MAX_NAMED_HOOKS, hooks.size())));
        return names + (hooks.size() > MAX_NAMED_HOOKS ? " and " + (hooks.size() - MAX_NAMED_HOOKS) + " more" : "");
    }
}
