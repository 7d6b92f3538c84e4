package io.qonnect.client.changes.warning;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.UnfollowedMark;
import io.qonnect.admission.change.ObjectDeletion;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.calls.UnroutedCallDetector;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.demand.PodRequestCalculator;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.SharedObjectFinder;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Remarks before a version is published: what the version destroys, and which parts will not work as written. */
public final class PublishWarnings {
    /** Matches the schedules that are the same in every hour, for which the time zone hardly matters. */
    private static final Pattern EVERY_HOUR = Pattern.compile("@hourly|@every .*|\\S+(\\s+[*?]){4}");

    private static final int MAX_NAMED = 3;

    private PublishWarnings() {}

    /** Returns the warnings that follow from the document alone. */
    public static List<Warning> ofDocument(ApplicationSpec spec) {
        ClaimWarnings claims = new ClaimWarnings(spec);
        List<ComponentSpec> unpinned = spec.components().stream()
                .filter(component -> !claims.isPinned(component.name()) && !component.runsAtAllSites())
                .toList();
        List<Warning> warnings = new ArrayList<>(IngressAddressWarnings.of(spec.withComponents(unpinned)));
        warnings.addAll(claims.ofDocument());
        warnings.addAll(DataWarnings.ofDocument(spec));
        warnings.addAll(SpreadWarnings.ofDocument(spec));
        UnfollowedMark.in(spec)
                .forEach(mark -> warnings.add((mark.asksForOrder()
                                ? WarningCode.ORDER_NOT_FOLLOWED
                                : WarningCode.MARK_NOT_FOLLOWED)
                        .of(mark.tool(), SafeText.quoted(mark.written()), Phrases.firstOf(mark.objects(), MAX_NAMED))));
        missingTimeZones(unpinned).ifPresent(warnings::add);
        missingRequests(spec).ifPresent(warnings::add);
        SharedObjectFinder shared = new SharedObjectFinder(spec.components());
        for (ComponentSpec component : spec.components()) {
            for (String id : shared.unshareable(component)) {
                warnings.add(
                        WarningCode.OBJECT_NOT_SHAREABLE.of(component.name(), ObjectIds.kind(id), ObjectIds.name(id)));
            }
        }
        return warnings;
    }

    /** Names the claims whose data is destroyed; empty = there are none. */
    public static Optional<Warning> ofDestroyedClaims(List<ObjectDeletion> deletions) {
        return Optional.of(ObjectDeletion.destroyedClaims(deletions))
                .filter(claims -> !claims.isEmpty())
                .map(claims -> WarningCode.CLAIMS_DELETED.of(claims.size() == 1 ? "PVC" : "PVCs", claims));
    }

    /** Returns one warning on the containers of pods that request neither CPU nor memory. */
    private static Optional<Warning> missingRequests(ApplicationSpec spec) {
        List<String> containers = new ArrayList<>();
        for (ComponentSpec component : spec.components()) {
            for (JsonNode manifest : component.manifests()) {
                JsonNode pod = ManifestKind.podTemplate(manifest);
                Resources request = PodRequestCalculator.of(pod);
                if (request.cpuMillis() == 0
                        && request.memoryBytes() == 0
                        && ManifestKind.ofManifest(manifest)
                                .filter(ManifestKind::countsAsRequest)
                                .isPresent()) {
                    pod.at("/spec/containers")
                            .forEach(container -> containers.add(
                                    SafeText.plain(manifest.at("/metadata/name").asText() + "/"
                                            + container.path("name").asText())));
                }
            }
        }
        return containers.isEmpty()
                ? Optional.empty()
                : Optional.of(WarningCode.REQUESTS_MISSING.of(Phrases.firstOf(containers, MAX_NAMED)));
    }

    /** Returns one warning on the CronJobs whose schedules follow the clock of whichever cluster they run in. */
    private static Optional<Warning> missingTimeZones(List<ComponentSpec> unpinned) {
        List<String> cronJobs = unpinned.stream()
                .filter(component -> component.affinity().clusterNames().size() != 1)
                .flatMap(component -> component.manifests().stream())
                .filter(manifest -> manifest.path("kind").asText().equals("CronJob")
                        && !manifest.path("spec").hasNonNull("timeZone")
                        && !EVERY_HOUR
                                .matcher(manifest.at("/spec/schedule").asText().strip())
                                .matches())
                .map(manifest -> manifest.at("/metadata/name").asText())
                .toList();
        return cronJobs.isEmpty() ? Optional.empty() : Optional.of(WarningCode.NO_TIME_ZONE.of(cronJobs));
    }

    /**
     * Returns a warning for each deleted claim that an agent still keeps, and whose data {@code spec} would get by
     * listing the claim anew.
     *
     * @param view has the applications and the agents' reports
     */
    static List<Warning> ofExpiringClaims(AppKey application, ApplicationSpec spec, FederationView view) {
        ClaimWarnings wanted = new ClaimWarnings(spec);
        Optional<ClaimWarnings> inForce =
                CurrentSpec.of(application, view.wishes()).map(ClaimWarnings::new);
        List<Warning> warnings = new ArrayList<>();
        view.expiringClaims()
                .forEach((cluster, claims) -> claims.stream()
                        .filter(claim -> inForce.flatMap(before -> before.componentListing(claim.name()))
                                .isEmpty())
                        .forEach(claim ->
                                wanted.ofExpiring(application, cluster, claim).ifPresent(warnings::add)));
        return warnings;
    }

    /**
     * Returns warnings about what publishing {@code spec} would take away: first the volumes that would be deleted,
     * then the Service calls that would no longer be routed between clusters.
     *
     * @param wishes the newest versions of all applications
     */
    public static List<Warning> ofChange(AppKey application, ApplicationSpec spec, Map<AppKey, Wish> wishes) {
        List<Warning> warnings = new ArrayList<>();
        CurrentSpec.of(application, wishes).ifPresent(before -> {
            ofDestroyedClaims(ObjectDeletion.of(before, spec)).ifPresent(warnings::add);
            warnings.addAll(UnroutedCallDetector.ended(before, spec));
            warnings.addAll(SpreadWarnings.ofChange(before, spec));
            before.movesByHand().forEach((component, cluster) -> {
                if (spec.component(component)
                        .filter(next -> next.movedTo() == null)
                        .isPresent()) {
                    warnings.add(WarningCode.HANDED_BACK.of(component, cluster));
                }
            });
        });
        return warnings;
    }

    /**
     * Returns lines that name the volume claims that deleting an application destroys, and the objects that it leaves
     * in place.
     */
    public static List<Warning> ofDeletion(AppKey application, Map<AppKey, Wish> wishes) {
        List<ObjectDeletion> deletions = CurrentSpec.of(application, wishes)
                .map(before -> ObjectDeletion.of(before, null))
                .orElse(List.of());
        List<Warning> warnings = new ArrayList<>();
        ofDestroyedClaims(deletions).ifPresent(warnings::add);
        List<String> kept = deletions.stream()
                .filter(ObjectDeletion::kept)
                .map(ObjectDeletion::object)
                .toList();
        if (!kept.isEmpty()) {
            warnings.add(WarningCode.OBJECTS_LEFT.of(kept));
        }
        return warnings;
    }
}
