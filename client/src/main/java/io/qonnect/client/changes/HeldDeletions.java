package io.qonnect.client.changes;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the applications whose resources are being deleted in a hub, and which the hub keeps because too many were deleted at once. */
public final class HeldDeletions {
    private HeldDeletions() {}

    /**
     * Returns these applications, ordered by key. The hub reports a held deletion as an event. Every end of the wait gives the application a new version, so an event counts only if it is newer than the current version.
     *
     * @param view contains the applications and the events
     */
    public static List<AppKey> of(FederationView view) {
        Map<String, Instant> held = new HashMap<>();
        view.events().stream()
                .filter(event -> event.reason().equals(EventReasons.DELETION_HELD))
                .forEach(event -> held.put(String.valueOf(event.application()), event.at()));
        return view.wishes().values().stream()
                .filter(wish -> !wish.deleted()
                        && wish.owner() != null
                        && isHeld(wish, held.get(wish.application().toString())))
                .map(Wish::application)
                .toList();
    }

    private static boolean isHeld(Wish wish, @Nullable Instant reported) {
        return reported != null && (wish.at() == null || reported.isAfter(wish.at()));
    }
}
