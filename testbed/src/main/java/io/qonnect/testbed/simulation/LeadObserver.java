package io.qonnect.testbed.simulation;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.event.Event;
import org.jspecify.annotations.Nullable;

/** Is told what the leads of a simulated federation write for users to read. */
public interface LeadObserver {
    LeadObserver NONE = new LeadObserver() {};

    /** Is called for each decision that takes effect; {@code before} is null for the first of an application. */
    default void decided(@Nullable Decision before, Decision after) {}

    default void emitted(Event event) {}
}
