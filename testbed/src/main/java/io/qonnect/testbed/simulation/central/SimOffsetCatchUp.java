package io.qonnect.testbed.simulation.central;

import io.qonnect.planner.lead.LeadInput;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks the offsets up to which a lead has to read its input topics in a term, and notifies the lead once those
 * offsets are reached.
 */
final class SimOffsetCatchUp {
    private static final List<String> SHARED =
            List.of(SimKafkaTopics.CLUSTERS, SimKafkaTopics.PROFILES, SimKafkaTopics.BASELINES);

    private final SimEnvironment world;
    private final SimLead lead;

    /** The target offset of each topic that the lead has not yet caught up on. */
    private final Map<String, Integer> targets = new TreeMap<>();

    private final TreeSet<String> caughtUp = new TreeSet<>();
    private final List<CatchUpRequest> requests = new ArrayList<>();

    /**
     * A pending request of the lead to catch up on a cluster's reports. The request is answered once the lead has read
     * up to the end offset that the topic had at the time of the request.
     */
    private record CatchUpRequest(String topic, int end, LeadInput.ReportsReadTo answer) {}

    SimOffsetCatchUp(SimEnvironment world, SimLead lead) {
        this.world = world;
        this.lead = lead;
    }

    /**
     * Drops all target offsets and pending catch-up requests. Called when a term begins or ends, or when the replica is
     * killed.
     */
    void forget() {
        targets.clear();
        caughtUp.clear();
        requests.clear();
    }

    /**
     * Sets the current end offset of each input topic as its target. Called once the record that opens a leadership
     * term is acknowledged.
     */
    void begin() {
        world.inputs().forEach(t -> targets.put(t, world.log.topic(t).size()));
    }

    /** Returns the topics that the lead has read up to their target offsets. */
    Set<String> topics() {
        return caughtUp;
    }

    void requestCatchUp(LeadInput.ReportsReadTo answer) {
        String topic = SimKafkaTopics.reports(answer.cluster());
        requests.add(new CatchUpRequest(topic, world.log.topic(topic).size(), answer));
    }

    /**
     * Notifies the lead of each target offset and catch-up request that is now reached. Called after the lead has read
     * records.
     */
    void check() {
        if (!targets.isEmpty()) {
            List.copyOf(targets.keySet()).forEach(this::reached);
        }
        if (!requests.isEmpty()) {
            answer();
        }
    }

    private void answer() {
        List<LeadInput> answers = new ArrayList<>();
        for (Iterator<CatchUpRequest> open = requests.iterator(); open.hasNext(); ) {
            CatchUpRequest request = open.next();
            if (lead.hasRead(request.topic(), request.end())) {
                open.remove();
                answers.add(request.answer());
            }
        }
        answers.forEach(lead::handle);
    }

    private void reached(String topic) {
        Integer target = targets.get(topic);
        if (target == null || !lead.hasRead(topic, target)) {
            return;
        }
        targets.remove(topic);
        caughtUp.add(topic);
        if (topic.startsWith("reports.")) {
            lead.handle(new LeadInput.ReportsCaughtUp(topic.substring("reports.".length())));
        } else if (SHARED.contains(topic)) {
            if (SHARED.stream().filter(world.inputs()::contains).allMatch(caughtUp::contains)) {
                lead.handle(new LeadInput.SharedCaughtUp());
            }
        } else if (topic.equals(SimKafkaTopics.APPLICATIONS) || topic.equals(SimKafkaTopics.SHEETS)) {
            if (caughtUp.containsAll(List.of(SimKafkaTopics.APPLICATIONS, SimKafkaTopics.SHEETS))) {
                lead.handle(new LeadInput.PartitionCaughtUp(0));
            }
        }
    }
}
