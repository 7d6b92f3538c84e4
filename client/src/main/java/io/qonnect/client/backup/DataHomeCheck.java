package io.qonnect.client.backup;

import io.qonnect.client.view.FederationView;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ComponentSpec;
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
                .filter(name -> view.clusters().values().stream()
                        .filter(cluster -> !cluster.forgotten())
                        .flatMap(
                                cluster -> view
                                        .report(
                                                cluster.name(),
                                                application.key().component(name))
                                        .map(ComponentReport::data)
                                        .stream())
                        .noneMatch(report -> report.state().isComplete()))
                .toList();
    }
}
