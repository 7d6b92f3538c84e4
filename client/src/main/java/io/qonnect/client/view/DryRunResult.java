package io.qonnect.client.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.admission.change.ObjectDeletion;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The result of a dry run: what a wish would change if it were published now.
 *
 * @param application {@code ns/name}
 * @param places the place of each component in the order of the spec, followed by components that would be removed
 * @param explanation the reasons
 * @param deletions the objects that the wish no longer lists, volume claims first
 * @param endedCalls the calls that would no longer be routed between clusters, a sentence for each Service
 */
public record DryRunResult(
        AppKey application,
        List<Place> places,
        AppExplanation explanation,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ObjectDeletion> deletions,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> endedCalls) {

    public DryRunResult {
        places = List.copyOf(places);
        deletions = List.copyOf(deletions);
        endedCalls = List.copyOf(endedCalls);
    }

    /**
     * Returns a copy of this result that also lists what the wanted version would remove: the deleted objects, and the
     * calls that would no longer be routed between clusters.
     */
    public DryRunResult withRemovals(ApplicationSpec inForce, ApplicationSpec wanted) {
        return new DryRunResult(
                application,
                places,
                explanation,
                ObjectDeletion.of(inForce, wanted),
                UnroutedCallDetector.ended(inForce, wanted));
    }

    /**
     * The present and the future cluster of a component.
     *
     * @param component name of the component
     * @param now the present cluster; null = none
     * @param then the future cluster; null = none
     */
    public record Place(
            String component,
            @Nullable String now,
            @Nullable String then) {}

    /**
     * Creates the result from the decision that the lead would make.
     *
     * @param before the present decision; empty = the application is new
     * @param sheet the score sheet of the wish
     */
    public static DryRunResult of(Optional<Decision> before, Decision after, ScoreSheet sheet) {
        List<String> wanted =
                sheet.components().stream().map(ComponentScores::component).toList();
        TreeSet<String> ending = new TreeSet<>();
        before.ifPresent(d -> d.copies().stream()
                .filter(copy -> copy.state() != CopyState.Retired)
                .forEach(copy -> ending.add(copy.component())));
        wanted.forEach(ending::remove);
        List<Place> places = new ArrayList<>();
        wanted.forEach(name -> places.add(new Place(name, now(before, name), then(after, name))));
        ending.forEach(name -> places.add(new Place(name, now(before, name), null)));
        return new DryRunResult(sheet.application(), places, AppExplanation.of(after, sheet), List.of(), List.of());
    }

    private static @Nullable String now(Optional<Decision> decision, String component) {
        return decision.stream()
                .flatMap(d -> d.copies().stream())
                .filter(copy -> copy.component().equals(component) && copy.state() != CopyState.Retired)
                .min((a, b) -> Boolean.compare(b.state() == CopyState.Serving, a.state() == CopyState.Serving))
                .map(Copy::cluster)
                .orElse(null);
    }

    /**
     * Returns the cluster in which a component would run after the decision. The lead's choice names that cluster even
     * if the new copy cannot start until the old copy has ended. A component for which no cluster fits stays in its
     * present cluster.
     */
    private static @Nullable String then(Decision decision, String component) {
        boolean pending =
                decision.pending().stream().map(PendingComponent::component).anyMatch(component::equals);
        return decision.choices().stream()
                .filter(choice -> !pending && choice.component().equals(component))
                .map(choice -> choice.cluster())
                .findFirst()
                .orElseGet(() -> now(Optional.of(decision), component));
    }
}
