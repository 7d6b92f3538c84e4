package io.qonnect.kb.decision;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An operator's order to leave an application alone. Agents do not revert changes, and the lead starts no voluntary
 * move. Failovers and fencing go on.
 *
 * @param since when the order was sent; for display only
 * @param author who sent the order; null = not stated
 */
public record Pause(Instant since, @Nullable String author) {}
