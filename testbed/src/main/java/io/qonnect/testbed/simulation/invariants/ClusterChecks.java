package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.cluster.ClusterObserver;
import io.qonnect.testbed.simulation.cluster.LiveObject;
import io.qonnect.testbed.simulation.cluster.SimClusters;
import java.util.function.Supplier;

/** Passes each event of a member cluster to the rules that check it. */
public final class ClusterChecks implements ClusterObserver {
    private final SimClusters clusters;
    private final Supplier<InvariantChecker> checker;

    public ClusterChecks(SimClusters clusters, Supplier<InvariantChecker> checker) {
        this.clusters = clusters;
        this.checker = checker;
    }

    @Override
    public void reportDelivered(String cluster, ComponentReport report) {
        checker.get().copies.reported(cluster, report);
        checker.get().waves.reported(cluster, report);
    }

    @Override
    public void reportDisturbed(Object report, Fault fault) {
        checker.get().knowledge.disturbed(report, fault);
    }

    @Override
    public void commandAccepted(String cluster, Command command) {
        checker.get().checkCommand(cluster, command);
    }

    @Override
    public void workloadDeleted(String cluster, Command command, boolean served) {
        checker.get().checkDeletion(cluster, command, served);
    }

    @Override
    public void objectDeleted(String cluster, Command command, String id, LiveObject object) {
        checker.get().handovers.checkDeletion(cluster, command, id, object);
    }

    @Override
    public void pruning(String cluster, Command command, String id) {
        PruningRules.checkDeletion(clusters.get(cluster), command, id);
    }

    @Override
    public void exclusiveStarted(ComponentKey component, String cluster) {
        checker.get().exclusives.start(component, cluster);
    }

    @Override
    public void exclusiveGone(ComponentKey component, String cluster) {
        checker.get().exclusives.gone(component, cluster);
    }

    @Override
    public void jobCompleted(ComponentKey component, String manifestHash) {
        checker.get().jobRules.completed(component, manifestHash);
    }

    @Override
    public void cronJobResumed(AppKey app, String cluster, long due, long lastRun) {
        checker.get().cronJobRules.checkResume(app, cluster, due, lastRun);
    }

    @Override
    public void runStarting(AppKey app, String cluster, long run, boolean forbidsOverlap) {
        checker.get().cronJobRules.checkStart(app, cluster, run, forbidsOverlap);
    }

    @Override
    public void runAborted(String cluster, Command command, long run) {
        checker.get().cronJobRules.checkAbort(cluster, command, run);
    }
}
