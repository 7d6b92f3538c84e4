package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The last change of a component's cluster, and what its moves take.
 *
 * @param at wall clock of the lead when it chose the cluster. The cooldown of a later lead counts from here
 * @param seconds for how long both copies ran in the last planned move that was measured; null = none was
 * @param measuring whether a planned move is under way and is being measured
 */
public record LastMove(
        Instant at,
        @Nullable Long seconds,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean measuring) {}
