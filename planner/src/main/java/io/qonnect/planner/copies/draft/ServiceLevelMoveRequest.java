package io.qonnect.planner.copies.draft;

import io.qonnect.kb.decision.TrialMove;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A request that a component leaves its cluster because of its service level. The request
 * is withdrawn when no cluster takes the component, so that the component does not become Pending.
 *
 * @param cluster the cluster to leave
 * @param reason why, one sentence
 * @param back the cluster to return to after a move that did not help; null = the best cluster that is not known to be
 *     slow
 * @param outcome returns the record of the trial move for the cluster that the component goes to; its argument is null
 *     if no cluster takes the component
 */
public record ServiceLevelMoveRequest(
        String cluster, String reason, @Nullable String back, Function<@Nullable String, TrialMove> outcome) {}
