package io.qonnect.planner.connectivity;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.link.Endpoint;
import io.qonnect.kb.link.LinkLabels;
import io.qonnect.planner.connectivity.driver.ServiceLink;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A destination of one cluster's calls: a copy and the network path to it.
 *
 * @param empty whether the copy is known to have no endpoint on that path
 * @param runnerUp the best copy of another slot, if it has endpoints; null = there is none
 */
record CallTarget(
        Copy copy,
        ServiceLink link,
        boolean empty,
        @Nullable CallTarget runnerUp) {
    CallTarget withRunnerUp(CallTarget other) {
        return new CallTarget(copy, link, empty, other);
    }

    String cluster() {
        return copy.cluster();
    }

    /**
     * Leaves out the pods of components whose target is another cluster. A cluster reports all pods of a Service, also those of a copy that
     * arrives or leaves. Istio would give their WorkloadEntries to every Service with a matching selector, whose calls the gateway does not pass on.
     */
    CallTarget withoutPodsCalledElsewhere(List<CallTarget> all) {
        List<Endpoint> called = link.endpoints().stream()
                .filter(pod -> all.stream()
                        .noneMatch(other -> !other.cluster().equals(cluster())
                                && other.copy.component().equals(pod.labels().get(LinkLabels.COMPONENT))))
                .toList();
        return called.isEmpty()
                ? this
                : new CallTarget(copy, new ServiceLink(link.service(), link.way(), link.to(), called), empty, runnerUp);
    }
}
