package io.qonnect.testbed.simulation.cluster;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.testbed.simulation.Fault;

/** Receives the events in member clusters that may break an invariant. */
public interface ClusterObserver {
    void reportDelivered(String cluster, ComponentReport report);

    /** Called with a component's or a link's report that a gap or a blip has changed. */
    void reportDisturbed(Object report, Fault fault);

    void commandAccepted(String cluster, Command command);

    void workloadDeleted(String cluster, Command command, boolean served);

    void objectDeleted(String cluster, Command command, String id, LiveObject object);

    /** Called before an object that a command no longer lists is deleted. */
    void pruning(String cluster, Command command, String id);

    void exclusiveStarted(ComponentKey component, String cluster);

    void exclusiveGone(ComponentKey component, String cluster);

    void jobCompleted(ComponentKey component, String manifestHash);

    void cronJobResumed(AppKey app, String cluster, long due, long lastRun);

    /** Called before a CronJob starts the run that was scheduled for the time {@code run}. */
    void runStarting(AppKey app, String cluster, long run, boolean forbidsOverlap);

    void runAborted(String cluster, Command command, long run);
}
