package io.qonnect.client.backup;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import java.util.List;

/**
 * Finds the components of a backup whose data no cluster reports. A lead without decisions takes such a component for a new
 * one, and starts it on empty claims.
 */
final class DataHomeCheck {
    private DataHomeCheck() {}

    /** Returns the names of the components with {@code data} for which no agent reports complete claims. */
    static List<String> unreported(Application application, FederationView view) {
        return application.spec().components().stream()
                .filter(component -> component.data() != null)
                .map(ComponentSpec::name)
                .filter(name -> !hasCompleteClaims(application.key().component(name), view))
                .toList();
    }

    /** Returns the names of the components that have {@code data} only since the backup, and that would not stay with their data. Without that field, a lead keeps only a copy that runs in a cluster whose name is allowed. */
    static List<String> abandoned(Application application, FederationView view) {
        return application.spec().components().stream()
                .filter(component -> component.data() == null)
                .filter(component -> {
                    ComponentKey key = application.key().component(component.name());
                    return hasCompleteClaims(key, view)
                            && RunningCopyFinder.clustersOf(view, key, any -> true).stream()
                                    .noneMatch(component.affinity()::allows);
                })
                .map(ComponentSpec::name)
                .toList();
    }

    private static boolean hasCompleteClaims(ComponentKey component, FederationView view) {
        return view.clusters().values().stream()
                .filter(cluster -> !cluster.forgotten())
                .flatMap(cluster -> view.report(cluster.name(), component).map(ComponentReport::data).stream())
                .anyMatch(report -> report.state().isComplete());
    }
}
