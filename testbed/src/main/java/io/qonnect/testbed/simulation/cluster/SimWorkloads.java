package io.qonnect.testbed.simulation.cluster;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.testbed.simulation.users.SimUsers;
import io.qonnect.testbed.simulation.users.SpreadVersionFactory;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state of the workloads in one member cluster, which {@link SimWorkloadController} changes. */
public final class SimWorkloads {
    private final SimUsers users;
    private final SimNode node;

    /** Running workloads by component. */
    public final Map<ComponentKey, WorkloadState> running = new TreeMap<>();

    /** Number of created, changed and deleted workloads. */
    private long changes;

    /** State of the workload of one component. */
    static final class WorkloadState {
        Command command;
        boolean available;
        boolean everAvailable;
        boolean failed;

        /** Whether a slow image pull is under way. */
        boolean pulls;

        boolean scheduled;

        /** Requests of the pods that are bound to the node. */
        Resources bound = Resources.ZERO;

        /** Whether the pods wait for room on the node. */
        boolean waits;

        boolean stopping;

        /** When the pods crashed; -1 = they have not. */
        long downSince = -1;

        /**
         * The {@link Stamp} of the command that the healthy pods run; null before any pods are available, and after a
         * crash or a failed roll-out.
         */
        @Nullable
        Stamp clean;

        WorkloadState(Command command) {
            this.command = command;
        }
    }

    SimWorkloads(SimUsers users, SimNode node) {
        this.users = users;
        this.node = node;
    }

    void countChange() {
        changes++;
    }

    public long changes() {
        return changes;
    }

    Resources request(WorkloadState one) {
        return users.request(one.command.component(), one.command.generation());
    }

    /** Returns when the pods of a component crashed; -1 = they have not. */
    long downSince(ComponentKey key) {
        WorkloadState now = running.get(key);
        return now == null || now.stopping ? -1 : now.downSince;
    }

    /**
     * Returns the condition that the agent reports for a component's newest command. Pods that an older command started
     * are ignored.
     */
    CopyCondition condition(Command newest) {
        WorkloadState now = running.get(newest.component());
        if (now == null) {
            return newest.action() == Command.Action.Stop ? CopyCondition.Gone : CopyCondition.Progressing;
        }
        boolean current = now.command.stamp().equals(newest.stamp());
        return now.available && current
                ? CopyCondition.Available
                : now.failed && current ? CopyCondition.Failed : CopyCondition.Progressing;
    }

    /** Whether a slow image pull of the component is under way. */
    boolean pulls(ComponentKey key) {
        WorkloadState now = running.get(key);
        return now != null && now.pulls;
    }

    boolean isScheduled(ComponentKey key) {
        WorkloadState now = running.get(key);
        return now != null && now.scheduled;
    }

    /** Returns the requests of all pods that are bound to the node. */
    Resources bound() {
        return running.values().stream().map(r -> r.bound).reduce(Resources.ZERO, Resources::plus);
    }

    /** Returns the requests of all bound pods except those of one component. */
    private Resources boundWithout(ComponentKey key) {
        WorkloadState own = running.get(key);
        return own == null ? bound() : bound().minus(own.bound);
    }

    /**
     * Returns the total requests of all pods that wait for room. Waiting pods have priority, so this amount is not
     * available to later pods.
     */
    Resources waitingRequests() {
        return running.values().stream()
                .filter(one -> one.waits && !one.stopping)
                .map(this::request)
                .reduce(Resources.ZERO, Resources::plus);
    }

    /** Whether a component's pods have crashed, have failed to roll out, or have an image that works nowhere. */
    public boolean isBroken(ComponentKey key) {
        WorkloadState now = running.get(key);
        return now != null
                && !now.available
                && (now.failed || now.downSince >= 0 || SpreadVersionFactory.isBad(now.command.objects()));
    }

    /** Returns the {@link Stamp} of the command that a component's healthy pods run; null if there are no such pods. */
    public @Nullable Stamp healthyPodsStamp(ComponentKey key) {
        WorkloadState now = running.get(key);
        return now == null || now.stopping ? null : now.clean;
    }

    /** Whether the component has been available in this cluster and is not being stopped. Crashes are ignored. */
    boolean serves(ComponentKey key) {
        WorkloadState now = running.get(key);
        return now != null && !now.stopping && now.everAvailable;
    }

    /** Returns the value of an environment variable in the newest command that a component's workload got. */
    public Optional<String> environment(ComponentKey key, String variable) {
        return Stream.ofNullable(running.get(key))
                .flatMap(one -> one.command.objects().stream())
                .flatMap(object ->
                        object.at("/spec/template/spec/containers/0/env").valueStream())
                .filter(entry -> entry.path("name").asText().equals(variable))
                .map(entry -> entry.path("value").asText())
                .findFirst();
    }

    /**
     * Whether the node has room for a component's request, counting the resources of the component's current pods as
     * free.
     */
    boolean hasRoom(ComponentKey key, Resources request) {
        return request.fitsIn(node.allocatable().minus(boundWithout(key)));
    }
}
