package io.qonnect.client.view;

import io.qonnect.client.publish.IngressAddressWarnings;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.SharedObjectFinder;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.change.ObjectDeletion;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.connectivity.UnroutedCallDetector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Remarks before a version is published: what the version destroys, and which parts will not work as written. */
public final class PublishWarnings {
    private PublishWarnings() {}

    /** Returns the remarks that follow from the document alone. */
    public static List<String> ofDocument(ApplicationSpec spec) {
        List<String> remarks = new ArrayList<>(IngressAddressWarnings.of(spec));
        SharedObjectFinder shared = new SharedObjectFinder(spec.components());
        for (ComponentSpec component : spec.components()) {
            for (String id : shared.unshareable(component)) {
                remarks.add(component.name() + " uses " + ObjectIds.kind(id) + " " + ObjectIds.name(id)
                        + ", which has placeholders and therefore" + " stays with the component that lists it. Give "
                        + component.name() + " one of its own.");
            }
        }
        return remarks;
    }

    /**
     * Returns warnings about what publishing {@code spec} would take away: first the volumes that would be deleted,
     * then the Service calls that would no longer be routed between clusters.
     *
     * @param wishes the newest versions of all applications
     */
    public static List<String> ofChange(AppKey application, ApplicationSpec spec, Map<AppKey, Wish> wishes) {
        List<String> remarks = new ArrayList<>();
        currentSpec(application, wishes).ifPresent(before -> {
            ObjectDeletion.dataWarning(ObjectDeletion.of(before, spec)).ifPresent(remarks::add);
            remarks.addAll(UnroutedCallDetector.ended(before, spec));
        });
        return remarks;
    }

    /**
     * Returns lines that name the volume claims that deleting an application destroys, and the objects that it leaves
     * in place.
     */
    public static List<String> ofDeletion(AppKey application, Map<AppKey, Wish> wishes) {
        List<ObjectDeletion> deletions = currentSpec(application, wishes)
                .map(before -> ObjectDeletion.of(before, null))
                .orElse(List.of());
        List<String> remarks = new ArrayList<>();
        ObjectDeletion.dataWarning(deletions).ifPresent(remarks::add);
        List<String> kept = deletions.stream()
                .filter(ObjectDeletion::kept)
                .map(ObjectDeletion::object)
                .toList();
        if (!kept.isEmpty()) {
            remarks.add("Left in the cluster by helm.sh/resource-policy, and no longer managed: "
                    + String.join(", ", kept) + ".");
        }
        return remarks;
    }

    public static Optional<ApplicationSpec> currentSpec(AppKey application, Map<AppKey, Wish> wishes) {
        return Optional.ofNullable(wishes.get(application)).flatMap(Wish::wanted);
    }
}
