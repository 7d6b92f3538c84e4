package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The last change of a component's cluster, and how long its moves take.
 *
 * @param at wall clock of the lead when it chose the cluster. A later lead counts the cooldown from this time
 * @param seconds for how long the component ran in both clusters in the last planned move that was measured; null = no
 *     move was measured
 * @param measuring whether a planned move is under way and is being measured
 * @param cause null = the component was placed for the first time, or an earlier release moved it
 */
public record LastMove(
        Instant at,
        @Nullable Long seconds,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean measuring,
        @Nullable MoveCause cause) {}
