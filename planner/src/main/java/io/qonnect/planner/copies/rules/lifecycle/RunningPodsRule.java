package io.qonnect.planner.copies.rules.lifecycle;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.planner.copies.draft.CopyDraft;
import io.qonnect.planner.copies.draft.DecisionDraft;
import io.qonnect.planner.copies.facts.Sites;
import io.qonnect.planner.copies.input.ObservedCopy;
import java.util.Objects;

/** Records the pods that a copy really runs where an autoscaler has changed their number, so that the component is charged for these. */
public final class RunningPodsRule {
    private RunningPodsRule() {}

    public static void apply(DecisionDraft draft) {
        for (CopyDraft copy : draft.all()) {
            ObservedCopy observed = draft.input
                    .facts()
                    .observed(copy.cluster, draft.input.application().component(copy.component));
            Resources requests = observed == null ? null : observed.requests();
            Copy before = copy.before;
            if (observed != null
                    && requests != null
                    && before != null
                    && copy.is(CopyState.Serving)
                    && !copy.changed()
                    && !observed.stamp().isBelow(before.stamp())) {
                Resources wished = wished(draft, before);
                if (requests.equals(Objects.requireNonNullElse(before.scaled(), wished))
                        || Sites.mayRecordReport(draft, copy)) {
                    copy.setRunning(requests, wished);
                }
            }
        }
    }

    /** Returns what the manifests of a copy request. The copy's own request differs if it began with the replicas of its predecessor. */
    private static Resources wished(DecisionDraft draft, Copy copy) {
        Wish wish = draft.input.wish();
        return wish.wanted()
                .filter(spec ->
                        wish.generation() == copy.generation() && !copy.slot().isSite())
                .flatMap(spec -> spec.component(copy.component()))
                .map(ComponentSpec::totalRequest)
                .orElse(copy.request());
    }
}
