package io.qonnect.it.federation;

import io.qonnect.testbed.kubernetes.DeploymentAvailability;
import io.qonnect.testbed.kubernetes.RecordedChange;
import io.qonnect.testbed.kubernetes.WatchRecorder;
import java.time.Duration;
import java.util.List;

/** Records the availability of Deployments in all clusters. */
record AvailabilityWatch(List<WatchRecorder> recorders) implements AutoCloseable {
    /** Returns the longest time in which no copy of a Deployment was available. */
    Duration longestGap(String deployment) {
        List<RecordedChange> history = DeploymentAvailability.merge(recorders).stream()
                .filter(seen -> seen.key().endsWith("/" + deployment))
                .toList();
        return DeploymentAvailability.longestGap(history, System.nanoTime());
    }

    @Override
    public void close() {
        recorders.forEach(WatchRecorder::close);
    }
}
