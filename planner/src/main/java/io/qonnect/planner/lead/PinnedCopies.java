package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Binding;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Copies that must stay because a pending component still uses them while it serves an earlier wish. They stay until
 * the newest wish fits somewhere, which may be never, so other moves do not wait for them.
 */
final class PinnedCopies {
    private PinnedCopies() {}

    /** Returns the copies that such components are bound to, directly or through other copies. */
    static Set<Copy> of(Decision decision) {
        Set<Copy> pinned = new LinkedHashSet<>();
        Deque<Copy> next = new ArrayDeque<>();
        decision.copies().stream()
                .filter(c -> c.state() == CopyState.Serving && c.generation() < decision.generation())
                .filter(c -> decision.pending(c.component()) != null)
                .forEach(next::add);
        while (!next.isEmpty()) {
            Copy consumer = next.remove();
            decision.copies().stream()
                    .filter(provider -> isBound(consumer, provider) && pinned.add(provider))
                    .forEach(next::add);
        }
        return pinned;
    }

    private static boolean isBound(Copy consumer, Copy provider) {
        for (Binding binding : consumer.bindings()) {
            if (binding.provider().equals(provider.component())
                    && binding.cluster().equals(provider.cluster())) {
                return true;
            }
        }
        return false;
    }
}
