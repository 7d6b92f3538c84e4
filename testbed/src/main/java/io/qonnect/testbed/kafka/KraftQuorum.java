package io.qonnect.testbed.kafka;

import io.qonnect.testbed.process.PortAllocator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * The nodes of one Kafka cluster. Each node is both broker and controller.
 *
 * @param controllerPorts the controller's port of each node; node ids count from 1
 */
record KraftQuorum(Uuid clusterId, List<Integer> controllerPorts) {
    static KraftQuorum of(int nodes) {
        return new KraftQuorum(
                Uuid.randomUuid(),
                IntStream.range(0, nodes).mapToObj(node -> PortAllocator.free()).toList());
    }

    int size() {
        return controllerPorts.size();
    }

    String controller(int nodeId) {
        return "127.0.0.1:" + controllerPorts.get(nodeId - 1);
    }

    /** Returns the value of {@code controller.quorum.voters}. */
    String voters() {
        return IntStream.rangeClosed(1, size())
                .mapToObj(nodeId -> nodeId + "@" + controller(nodeId))
                .collect(Collectors.joining(","));
    }
}
