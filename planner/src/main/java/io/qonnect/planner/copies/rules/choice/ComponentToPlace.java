package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.planner.copies.draft.CopyDraft;
import org.jspecify.annotations.Nullable;

/**
 * A component whose cluster is to be chosen in this planning step.
 *
 * @param scores the scores to choose from
 * @param present the copy in the component's current cluster; null = none
 */
record ComponentToPlace(
        ComponentSpec component,
        ComponentScores scores,
        @Nullable CopyDraft present) {}
