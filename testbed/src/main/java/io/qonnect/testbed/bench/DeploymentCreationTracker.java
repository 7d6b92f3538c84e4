package io.qonnect.testbed.bench;

import io.qonnect.testbed.bench.observe.ObservedObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Records when the last Deployment of each application was created. Thread safe. */
final class DeploymentCreationTracker {
    private final StageTimestamps times;
    private final Map<String, String> owners = new HashMap<>();
    private final Map<String, Set<String>> missing = new HashMap<>();

    DeploymentCreationTracker(StageTimestamps times) {
        this.times = times;
    }

    /** Registers the Deployments of an application. Call this before the application is published. */
    synchronized void expect(String application, Collection<String> deployments) {
        missing.put(application, new HashSet<>(deployments));
        deployments.forEach(d -> owners.put(d, application));
    }

    /**
     * Marks the Deployment in a watch event as created. Records the time if it was the last that its application
     * lacked.
     */
    synchronized void accept(ObservedObject observed) {
        String application = owners.get(observed.object());
        if (application == null || !observed.present()) {
            return;
        }
        Set<String> left = missing.get(application);
        if (left != null && left.remove(observed.object()) && left.isEmpty()) {
            missing.remove(application);
            times.recordStage(application, PipelineStage.created, observed.atNanos());
        }
    }

    /** Stops tracking an application, which is being deleted. */
    synchronized void forget(String application) {
        missing.remove(application);
    }

    /** Returns the number of applications with Deployments that were not created yet. */
    synchronized int outstanding() {
        return missing.size();
    }
}
