package io.qonnect.client.changes.dryrun;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.admission.change.ObjectDeletion;
import io.qonnect.client.changes.dryrun.simulation.DryRunLead;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.status.calls.UnroutedCallDetector;
import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.status.component.SlotStatus;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.ScoreSheet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
 * @param waves the components that would get the version in waves
 */
public record DryRunResult(
        AppKey application,
        List<Place> places,
        AppExplanation explanation,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ObjectDeletion> deletions,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> endedCalls,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<WavePlan> waves) {
    public DryRunResult {
        waves = List.copyOf(waves);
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
                Warning.texts(UnroutedCallDetector.ended(inForce, wanted)),
                waves);
    }

    /**
     * The present and the future cluster of a component, or of one of its numbered slots.
     *
     * @param component name of the component
     * @param now the present cluster; null = none
     * @param then the future cluster; null = none
     * @param slot the number of the slot, from 1; null = the component has only one, or the row is about its sites
     * @param sites the sites of a component with {@code clusters: All}, for which {@code now} and {@code then} are null
     */
    public record Place(
            String component,
            @Nullable String now,
            @Nullable String then,
            @Nullable String slot,
            @Nullable SiteChanges sites) {}

    /**
     * Creates the result from the decision that the lead would make, for an application without spread components.
     *
     * @param before the present decision; empty = the application is new
     * @param sheet the score sheet of the wish
     */
    public static DryRunResult of(Optional<Decision> before, Decision after, ScoreSheet sheet) {
        return of(before, new DryRunLead.PlannedDecision(after, sheet, List.of()), Optional.empty(), Map.of());
    }

    /** Creates the result from what the lead would decide on a version. */
    public static DryRunResult of(
            Optional<Decision> before,
            DryRunLead.PlannedDecision planned,
            Optional<ApplicationSpec> wanted,
            Map<String, ClusterRecords> clusters) {
        Decision after = planned.decision();
        ScoreSheet sheet = planned.sheet();
        List<String> names =
                sheet.components().stream().map(ComponentScores::component).toList();
        TreeSet<String> ending = new TreeSet<>();
        before.ifPresent(d -> d.copies().stream()
                .filter(copy -> copy.state() != CopyState.Retired)
                .forEach(copy -> ending.add(copy.component())));
        names.forEach(ending::remove);
        List<Place> places = new ArrayList<>();
        for (String name : names) {
            boolean atSites = wanted.flatMap(spec -> spec.component(name))
                    .filter(component -> SlotPlace.isAtSites(component, after))
                    .isPresent();
            places.addAll(places(
                    name,
                    before.orElse(null),
                    after,
                    atSites ? List.of() : SlotPlace.numberedSlots(after, name),
                    atSites));
        }
        ending.forEach(name -> places.addAll(places(name, before.orElse(null), after, List.of(), false)));
        return new DryRunResult(
                sheet.application(),
                places,
                AppExplanation.of(after, sheet, wanted, clusters)
                        .withRemarks(name ->
                                dataRemark(sheet.application().component(name), before.orElse(null), after, clusters)),
                List.of(),
                List.of(),
                wanted.map(spec -> WavePlan.of(spec, planned.inWaves(), after, clusters))
                        .orElse(List.of()));
    }

    /**
     * Returns a row for each numbered slot of a component, and one for all its sites.
     *
     * @param slots the numbered slots that it would have
     * @param atSites whether it would run at all sites
     */
    private static List<Place> places(
            String component, @Nullable Decision before, Decision after, List<Slot> slots, boolean atSites) {
        Map<Slot, String> then = new HashMap<>();
        slots.forEach(slot -> Optional.ofNullable(then(after, slot)).ifPresent(cluster -> then.put(slot, cluster)));
        List<SlotPlace> paired = SlotPlace.pair(component, slots, present(before, component), then);
        List<Place> places = new ArrayList<>();
        paired.forEach(one -> places.add(new Place(
                component, one.from(), one.to(), paired.size() > 1 ? SlotStatus.nameOf(one.slot()) : null, null)));
        if (atSites || !SlotPlace.sites(before, component).isEmpty()) {
            places.add(new Place(component, null, null, null, SiteChanges.of(component, before, after, Set.of())));
        }
        return places;
    }

    private static Map<Slot, String> present(@Nullable Decision decision, String component) {
        return SlotPlace.clusters(decision, component, state -> state != CopyState.Retired);
    }

    /**
     * Returns the cluster in which a slot would run after the decision. The lead's choice names that cluster even
     * if the new copy cannot start until the old copy has ended. A slot for which no cluster fits stays in its
     * present cluster.
     */
    private static @Nullable String then(Decision decision, Slot slot) {
        ClusterChoice choice = decision.choice(slot);
        return choice != null && decision.pending(slot) == null
                ? choice.cluster()
                : decision.waitingRun(slot.component())
                        .map(JobRun::plan)
                        .map(JobRun.Plan::cluster)
                        .orElse(present(decision, slot.component()).get(slot));
    }

    /** Returns the size and the pause of a component whose data would move. */
    private static Optional<String> dataRemark(
            ComponentKey key, @Nullable Decision before, Decision after, Map<String, ClusterRecords> clusters) {
        String name = key.component();
        return Optional.ofNullable(before)
                .map(known -> known.homes().get(name))
                .filter(home -> after.data().containsKey(name)
                        && !home.equals(after.homes().get(name)))
                .map(clusters::get)
                .flatMap(home -> home.estimateMove(before, key))
                .map(estimate -> estimate.sentence(name));
    }
}
