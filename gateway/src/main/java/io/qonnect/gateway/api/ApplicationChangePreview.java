package io.qonnect.gateway.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.ObjectDeletion;
import io.qonnect.client.analysis.whatif.ConsumptionEstimator;
import io.qonnect.client.changes.ApplicationChangeService;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.SiteChanges;
import io.qonnect.client.changes.dryrun.WavePlan;
import io.qonnect.client.changes.operation.VersionPreview;
import io.qonnect.client.changes.warning.PublishWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.SlotStatus;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.versions.SpecDiffGenerator;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a change of an application would do if it were made now.
 *
 * @param generation the application's current generation, for {@code If-Match}; null = the application was never
 *     published
 * @param places the present and the future cluster of each component
 * @param explanation the reasons; null for a deletion
 * @param deletions the objects that would be deleted, volume claims first
 * @param endedCalls the calls that would no longer be routed between clusters
 * @param replacements the objects that would be deleted and created again
 * @param unlinked the calls that cannot be routed between clusters
 * @param diff a unified diff in which the values of Secrets are masked; empty = nothing would change
 * @param perHour the estimated money, energy and carbon now and after the change; null for a deletion
 * @param waves the components that would get the version in waves
 */
record ApplicationChangePreview(
        AppKey application,
        @Nullable Long generation,
        List<DryRunResult.Place> places,
        @Nullable AppExplanation explanation,
        List<ObjectDeletion> deletions,
        List<String> endedCalls,
        List<String> replacements,
        List<Warning> unlinked,
        List<Warning> warnings,
        String diff,
        ConsumptionEstimator.@Nullable Comparison perHour,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<WavePlan> waves) {

    /** Returns the preview of a version that has passed the checks. */
    static ApplicationChangePreview ofVersion(FederationView view, VersionPreview preview, Instant now) {
        AppKey key = preview.wish().application();
        Optional<Wish> inForce = Optional.ofNullable(view.wishes().get(key));
        DryRunResult result = preview.outlook();
        List<Warning> warnings = new ArrayList<>(preview.warnings());
        PublishWarnings.ofDestroyedClaims(result.deletions()).ifPresent(loss -> warnings.add(0, loss));
        return new ApplicationChangePreview(
                key,
                inForce.map(Wish::generation).orElse(null),
                result.places(),
                result.explanation(),
                result.deletions(),
                result.endedCalls(),
                preview.replacements(),
                preview.unlinked(),
                warnings,
                diff(key, inForce, preview.wish().spec()),
                ConsumptionEstimator.compare(DryRunSnapshot.of(view), preview.wish(), result.places(), now),
                result.waves());
    }

    /**
     * Returns the preview of deleting an application. If the application is orphaned, all its objects stay in the
     * clusters.
     */
    static ApplicationChangePreview ofDeletion(ChangeContext context, Wish inForce, AdmissionResult admitted) {
        AppKey key = inForce.application();
        return new ApplicationChangePreview(
                key,
                inForce.generation(),
                ComponentStatus.of(context.placements(), key).stream()
                        .flatMap(ApplicationChangePreview::endingPlaces)
                        .toList(),
                null,
                admitted.wish().orphan()
                        ? List.of()
                        : ObjectDeletion.of(inForce.wanted().orElseThrow(), null),
                List.of(),
                List.of(),
                List.of(),
                new ApplicationChangeService(context).warnings(admitted),
                diff(key, Optional.of(inForce), null),
                null,
                List.of());
    }

    private static Stream<DryRunResult.Place> endingPlaces(ComponentStatus component) {
        String name = component.component();
        if (component.hasSites()) {
            List<String> sites = component.copies().stream()
                    .filter(copy -> copy.state().runs())
                    .map(ComponentStatus.CopyStatus::cluster)
                    .sorted()
                    .toList();
            return Stream.of(new DryRunResult.Place(name, null, null, null, SiteChanges.ending(sites)));
        }
        return component.slots().size() < 2
                ? Stream.of(new DryRunResult.Place(name, component.cluster(), null, null, null))
                : component.slots().stream()
                        .sorted(Comparator.comparing(SlotStatus::slot))
                        .map(slot -> new DryRunResult.Place(name, slot.cluster(), null, slot.slot(), null));
    }

    private static String diff(AppKey key, Optional<Wish> inForce, @Nullable ApplicationSpec wanted) {
        return SpecDiffGenerator.of(
                key,
                inForce.map(wish -> SpecDiffGenerator.Side.of(wish.generation(), wish.spec()))
                        .orElse(new SpecDiffGenerator.Side("now", null)),
                new SpecDiffGenerator.Side("after this change", wanted));
    }

    /** Returns the names of the volume claims that would be deleted with their data. */
    @JsonProperty
    List<String> destroyedClaims() {
        return ObjectDeletion.destroyedClaims(deletions);
    }
}
