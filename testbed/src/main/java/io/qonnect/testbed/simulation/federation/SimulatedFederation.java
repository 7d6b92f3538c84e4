package io.qonnect.testbed.simulation.federation;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.testbed.simulation.central.ForeignRecordWriter;
import io.qonnect.testbed.simulation.central.SimClusterProfileTask;
import io.qonnect.testbed.simulation.central.SimDecisionLog;
import io.qonnect.testbed.simulation.central.SimLead;
import io.qonnect.testbed.simulation.central.SimScoringTask;
import io.qonnect.testbed.simulation.cluster.ClusterObserver;
import io.qonnect.testbed.simulation.cluster.SimClusters;
import io.qonnect.testbed.simulation.cluster.SimMemberCluster;
import io.qonnect.testbed.simulation.invariants.ClusterChecks;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimReadingSources;
import io.qonnect.testbed.simulation.operators.SimClusterAdministrators;
import io.qonnect.testbed.simulation.operators.SimFleet;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.util.ArrayList;
import java.util.List;

/** Creates and connects the parts of a federation: its users, operators, clusters, Streams tasks and lead replicas. */
final class SimulatedFederation {
    final SimEnvironment world;
    final SimDecisionLog decisionLog;

    final ForeignRecordWriter foreignRecordWriter;
    final SimUsers users;
    final SimClusterAdministrators operators;
    final SimReadingSources sources;
    final SimClusterProfileTask assess;
    final SimScoringTask score;
    final SimClusters clusters = new SimClusters();
    final List<SimLead> leads = new ArrayList<>();

    /** The changes to labels and sites that only the scenario {@code spread} has. */
    final SimFleet fleet;

    SimulatedFederation(SimEnvironment world) {
        this.world = world;
        users = new SimUsers(world);
        decisionLog = new SimDecisionLog(world, users, clusters);
        foreignRecordWriter = new ForeignRecordWriter(world, decisionLog);
        operators = new SimClusterAdministrators(world);
        fleet = new SimFleet(world, clusters, operators);
        sources = new SimReadingSources(world);
        ClusterObserver checks = new ClusterChecks(clusters, decisionLog::checker);
        for (ClusterProfile template : world.templates) {
            clusters.add(new SimMemberCluster(world, template, users, clusters, checks));
            ClusterRegistration registration = operators.firstRegistration(template);
            if (world.spread) {
                fleet.register(registration);
            } else {
                operators.publish(registration);
            }
        }
        assess = new SimClusterProfileTask(world, sources);
        score = new SimScoringTask(world, sources, decisionLog);
        for (int i = 1; i <= world.options.leads(); i++) {
            leads.add(new SimLead(world, "lead-" + i, decisionLog, fleet::joinsLate, foreignRecordWriter));
        }
    }
}
