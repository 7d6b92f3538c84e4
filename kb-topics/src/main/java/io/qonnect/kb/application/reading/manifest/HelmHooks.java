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
 * Handles Helm hooks, which {@code helm template} prints among the other objects. Hooks for deletion, rollback or tests
 * are left out: applying them could do harm, such as a Job that drops a database.
 */
public final class HelmHooks {
    private static final String ANNOTATION = "helm.sh/hook";
    private static final Set<String> INSTALLS = Set.of("pre-install", "post-install", "pre-upgrade", "post-upgrade");

    /** Number of hooks named in a note; further ones are only counted. */
    private static final int MAX_NAMED_HOOKS = 10;

    private final List<String> skipped = new ArrayList<>();
    private final List<String> applied = new ArrayList<>();

    /**
     * Whether an object must be left out, as a Helm hook that is not for installing. Also records every hook for
     * {@link #withNotes}.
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
     * Adds notes about the skipped and applied Helm hooks to those of an earlier format conversion; null = nothing was
     * converted.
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
