package io.qonnect.testbed.simulation.central;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.report.Report;
import io.qonnect.testbed.simulation.cluster.SimClusters;
import io.qonnect.testbed.simulation.invariants.InvariantChecker;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.users.SimUsers;

/** Writes the topic {@code decisions}, and has every record and every trim checked. */
public final class SimDecisionLog {
    private final SimEnvironment world;
    private final SimUsers users;
    private final SimClusters clusters;
    private InvariantChecker checker;

    public SimDecisionLog(SimEnvironment world, SimUsers users, SimClusters clusters) {
        this.world = world;
        this.users = users;
        this.clusters = clusters;
        this.checker = new InvariantChecker(world, users, clusters);
    }

    /** Returns the checks of the present log. A restore replaces them, so callers must not keep them. */
    public InvariantChecker checker() {
        return checker;
    }

    /** Returns the state that a reader of the whole log has. */
    public DecisionLogReducer reducer() {
        return checker.reducer;
    }

    int append(Decision decision) {
        int offset = world.log.append(SimKafkaTopics.DECISIONS, "", decision);
        checker.appended(offset, decision);
        world.engine.recordEvent(decision.stamp().text());
        return offset;
    }

    void trim(int before) {
        checker.trimmed(before);
        world.log.trim(SimKafkaTopics.DECISIONS, before);
    }

    /** Forgets what the checks know of the topics that a restore has emptied. */
    public void resetChecks() {
        checker = new InvariantChecker(world, users, clusters);
        world.clusterNames().forEach(this::recallReports);
    }

    /** Tells the checks of the reports that outlast a restore, since the next lead reads them too. */
    private void recallReports(String cluster) {
        for (SimKafkaTopics.Entry entry :
                world.log.tail(SimKafkaTopics.reports(cluster)).values()) {
            if (entry.value() instanceof Report report && report.component() != null) {
                checker.copies.reported(cluster, report.component());
            }
        }
    }
}
