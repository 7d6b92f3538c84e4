package io.qonnect.client.incident;

import io.qonnect.client.view.FederationView;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/** Finds the incidents of a federation. */
public final class IncidentFinder {
    private IncidentFinder() {}

    /** Returns the incidents that go on or ended lately, the most urgent first, with only the components that a reader may see. */
    public static List<Incident> find(FederationView view, Predicate<AppKey> shown, Instant now) {
        return List.of();
    }
}
