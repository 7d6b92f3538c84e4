package io.qonnect.client.backup;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.manifest.ClaimMountFinder;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyDetails;
import io.qonnect.kb.report.ObjectReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the data that running components have got since a backup. An agent takes the backup for a version that drops
 * those objects, and deletes them. The claims of a StatefulSet, and of a component that the backup lacks, are not deleted.
 */
final class NewerClaimCheck {
    private static final Set<String> BUILT_IN_KINDS = ManifestKind.names(any -> true);

    private NewerClaimCheck() {}

    /** Names each object that has or may have data and that the application lacks, with its cluster. */
    static List<String> of(Application application, FederationView view) {
        List<String> found = new ArrayList<>();
        for (ComponentSpec component : application.spec().components()) {
            ComponentKey key = application.key().component(component.name());
            for (String cluster : RunningCopyFinder.clustersOf(view, key, any -> true)) {
                dropped(component, view.report(cluster, key).orElseThrow())
                        .forEach(what -> found.add(what + " of " + component.name() + " in " + cluster));
            }
        }
        return found;
    }

    private static List<String> dropped(ComponentSpec component, ComponentReport report) {
        CopyDetails details = Objects.requireNonNullElse(report.details(), CopyDetails.NONE);
        List<String> named = details.objects().stream()
                .filter(object -> mayHaveData(object, report) && !isKept(object, component))
                .map(object -> DisplayFormatter.plain(object.kind() + " " + object.name()))
                .toList();
        int surplus = details.objects().size()
                + details.moreObjects()
                - component.manifests().size()
                - component.shared().size();
        // a report names only the first objects, and any of the others may be a claim
        return named.isEmpty() && details.moreObjects() > 0 && surplus > 0
                ? List.of(DisplayFormatter.count(surplus, "object"))
                : named;
    }

    private static boolean mayHaveData(ObjectReport object, ComponentReport report) {
        return isClaim(object)
                || (!BUILT_IN_KINDS.contains(object.kind()) && !report.claims().isEmpty());
    }

    private static boolean isKept(ObjectReport object, ComponentSpec component) {
        return component.manifests().stream()
                .anyMatch(manifest -> (manifest.path("kind").asText().equals(object.kind())
                                && manifest.at("/metadata/name").asText().equals(object.name()))
                        || (isClaim(object) && ClaimMountFinder.of(manifest).contains(object.name())));
    }

    private static boolean isClaim(ObjectReport object) {
        return object.kind().equals(ManifestKind.PersistentVolumeClaim.name());
    }
}
