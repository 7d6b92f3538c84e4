package io.qonnect.agent.loop;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ObjectNote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Chooses the notes that a report carries: only those that have lasted, and a limited number. Used only in the event loop's thread. */
final class ObjectNoteFilter {
    /** Time that an address or a CronJob's pod may take before its absence is noted. */
    private static final long GRACE_MILLIS = 30_000;

    private static final Set<ObjectNote.Kind> WITH_GRACE =
            Set.of(ObjectNote.Kind.NoAddress, ObjectNote.Kind.RunCannotStart);
    private static final int MAX_NOTES_OF_A_KIND = 10;

    private final LoopContext loop;

    ObjectNoteFilter(LoopContext loop) {
        this.loop = loop;
    }

    /** Returns the notes to report. What a restarted agent finds has no grace period, so that its notes continue without a gap. */
    List<ObjectNote> filter(ComponentKey key, ComponentState state, List<ObjectNote> notes) {
        long now = loop.clock().millis();
        Map<String, Long> before = Map.copyOf(state.notedSince);
        state.notedSince.clear();
        Map<ObjectNote.Kind, Integer> counts = new HashMap<>();
        List<ObjectNote> reported = new ArrayList<>();
        for (ObjectNote note : notes) {
            String id = note.kind() + " " + note.object();
            long since = before.getOrDefault(
                    id, state.inherited || !WITH_GRACE.contains(note.kind()) ? now - GRACE_MILLIS : now);
            state.notedSince.put(id, since);
            if (now - since >= GRACE_MILLIS) {
                if (counts.merge(note.kind(), 1, Integer::sum) <= MAX_NOTES_OF_A_KIND) {
                    reported.add(note);
                }
            } else if (!before.containsKey(id)) {
                // a little longer than the grace period, since timers and the clock may differ
                loop.tasks().later(GRACE_MILLIS + 100, () -> loop.recheck(key));
            }
        }
        return reported;
    }
}
