package io.qonnect.planner.copies.rules.choice;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.planner.copies.draft.CopyDraft;
import org.jspecify.annotations.Nullable;

/**
 * A slot whose cluster is to be chosen in this planning step.
 *
 * @param component the component in the version that the slot is to run
 * @param scores the scores to choose from
 * @param present the copy in the component's current cluster; null = none
 */
record ComponentToPlace(
        Slot slot,
        ComponentSpec component,
        ComponentScores scores,
        @Nullable CopyDraft present) {}
