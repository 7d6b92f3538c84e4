package io.qonnect.planner.copies;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.BuiltImage;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a copy that starts in this step the images that other copies of its component have reported, also those on a Lost
 * cluster. Whether an image fits is decided by the agent, which knows its registry and architecture.
 */
final class BuiltImageRule {
    private BuiltImageRule() {}

    static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            boolean ran = copy.before != null && copy.before.state().runs();
            // an exclusive copy is gone before the next one starts, so the decision that stops it keeps its images
            if (copy.state.runs() ? !ran : ran && draft.input.spec().isExclusive()) {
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
                .orElseGet(() -> kept(draft.input.current(), component));
    }

    private static List<BuiltImage> kept(@Nullable Decision last, String component) {
        return Stream.ofNullable(last)
                .flatMap(decision -> decision.copiesOf(component).stream())
                .map(Copy::images)
                .filter(images -> !images.isEmpty())
                .findFirst()
                .orElse(List.of());
    }
}
