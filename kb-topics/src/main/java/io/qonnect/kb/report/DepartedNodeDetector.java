package io.qonnect.kb.report;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds nodes that were removed while the cluster's agent was down, and whose removal was therefore never reported. A
 * restarted agent reports all existing nodes before its first heartbeat. So when that heartbeat arrives, any node that
 * it has not reported is gone. Not thread safe.
 */
public final class DepartedNodeDetector {
    /**
     * Number of recent agents to remember. More than one is needed, because an agent's last reports may arrive after
     * the first reports of its successor.
     */
    private static final int HISTORY_SIZE = 8;

    private final Set<String> agents = new LinkedHashSet<>();

    /**
     * Returns the nodes that are gone, because the agent process that sent this heartbeat has not reported them. The
     * check runs once per process, at the first heartbeat after it has reported a node. Other calls return an empty
     * list.
     *
     * @param incarnation id of the agent process that sent the heartbeat
     * @param nodes the known nodes, by name
     * @param reporter returns the id of the agent process that reported a node
     */
    public <T> List<String> onHeartbeat(String incarnation, Map<String, T> nodes, Function<T, String> reporter) {
        if (agents.contains(incarnation)
                || nodes.values().stream().map(reporter).noneMatch(incarnation::equals)) {
            return List.of();
        }
        agents.add(incarnation);
        if (agents.size() > HISTORY_SIZE) {
            agents.remove(agents.iterator().next());
        }
        return nodes.entrySet().stream()
                .filter(node -> !reporter.apply(node.getValue()).equals(incarnation))
                .map(Map.Entry::getKey)
                .toList();
    }
}
