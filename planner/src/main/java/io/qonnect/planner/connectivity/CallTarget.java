package io.qonnect.planner.connectivity;

import io.qonnect.kb.decision.Copy;
import io.qonnect.planner.connectivity.driver.ServiceLink;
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
}
