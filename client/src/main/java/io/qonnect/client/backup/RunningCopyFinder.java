package io.qonnect.client.backup;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the clusters whose agents report a copy of a component. */
final class RunningCopyFinder {
    private RunningCopyFinder() {}

    /** Returns the clusters whose copy is not gone, and has a report that passes a test. */
    static List<String> clustersOf(FederationView view, ComponentKey component, Predicate<ComponentReport> test) {
        return Stream.concat(view.clusters().keySet().stream(), view.profiles().keySet().stream())
                .distinct()
                .sorted()
                .filter(cluster -> view.report(cluster, component)
                        .filter(report -> report.condition() != CopyCondition.Gone)
                        .filter(test)
                        .isPresent())
                .toList();
    }
}
