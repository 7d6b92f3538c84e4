package io.qonnect.planner.copies.rules.lifecycle;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.BuiltImage;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.input.ObservedCopy;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Passes already built images to a copy that starts in this planning step. The images come from the reports of the
 * component's other copies, including copies on a Lost cluster. The agent decides whether an image is usable, because
 * only the agent knows its cluster's registry and architecture.
 */
public final class ImageReuseRule {
    private ImageReuseRule() {}

    public static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            boolean ran = copy.before != null && copy.before.state().runs();
            // record the images when a copy starts, and also when an exclusive copy stops, because that copy is gone
            // before its successor starts
            if (copy.state().runs() ? !ran : ran && draft.input.spec().isExclusive()) {
                copy.setImages(newest(draft, copy.slot()));
            } else if (copy.changed() && !copy.is(CopyState.Preparing)) {
                copy.setImages(List.of()); // the copy's objects already exist and record their images
            }
        }
    }

    private static List<BuiltImage> newest(DecisionDraft draft, Slot slot) {
        ComponentKey key = draft.input.application().component(slot.component());
        return draft.copiesOf(slot).stream()
                .map(other -> draft.input.facts().observed(other.cluster, key))
                .filter(observed -> observed != null && !observed.images().isEmpty())
                .max(Comparator.comparing(ObservedCopy::stamp))
                .map(ObservedCopy::images)
                .orElseGet(() -> slot.isSite() ? List.of() : kept(draft.input.current(), slot));
    }

    private static List<BuiltImage> kept(@Nullable Decision last, Slot slot) {
        return Stream.ofNullable(last)
                .flatMap(decision -> decision.copiesOf(slot).stream())
                .map(Copy::images)
                .filter(images -> !images.isEmpty())
                .findFirst()
                .orElse(List.of());
    }
}
