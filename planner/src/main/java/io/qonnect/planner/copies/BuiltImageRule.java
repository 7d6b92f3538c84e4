package io.qonnect.planner.copies;

import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.BuiltImage;
import java.util.Comparator;
import java.util.List;

/**
 * Gives a copy that starts in this step the images that other copies of its component have reported, also those on a Lost
 * cluster. Whether an image fits is decided by the agent, which knows its registry and architecture.
 */
final class BuiltImageRule {
    private BuiltImageRule() {}

    static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            if (copy.state.runs()
                    && (copy.before == null || !copy.before.state().runs())) {
                copy.images = newest(draft, copy.component);
            } else if (copy.changed() && !copy.is(CopyState.Preparing)) {
                copy.images = List.of(); // its objects exist, and remember their images
            }
        }
    }

    private static List<BuiltImage> newest(DecisionDraft draft, String component) {
        ComponentKey key = draft.input.application().component(component);
        return draft.copiesOf(component).stream()
                .map(other -> draft.input.facts().observed(other.cluster, key))
                .filter(seen -> seen != null && !seen.images().isEmpty())
                .max(Comparator.comparing(ObservedCopy::stamp))
                .map(ObservedCopy::images)
                .orElse(List.of());
    }
}
