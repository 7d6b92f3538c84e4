package io.qonnect.agent.quota;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.observe.WorkloadUsage;
import io.qonnect.demand.QuotaAmount;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.QuotaPolicy;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the event loop knows of a namespace at one moment.
 *
 * @param policy null = the namespace is to have no quota
 * @param commands the newest commands that run components, whether or not they were applied
 * @param stops the newest commands that run no component, and have a task for its data
 * @param usage by {@link WorkloadUsage#nameOf name} of the workload
 * @param nodes the number of the cluster's nodes
 */
public record NamespaceSnapshot(
        @Nullable QuotaPolicy policy,
        List<Command> commands,
        List<Command> stops,
        Map<String, WorkloadUsage> usage,
        int nodes) {
    List<JsonNode> manifests() {
        return Stream.concat(
                        commands.stream()
                                .flatMap(command ->
                                        Stream.concat(command.objects().stream(), command.shared().stream())),
                        dataTasks().flatMap(DataMoveRoom::claims))
                .toList();
    }

    Stream<DataMoveRoom> dataTasks() {
        return DataMoveRoom.allOf(Stream.concat(commands.stream(), stops.stream()));
    }

    WorkloadUsage usageOf(String workload) {
        return usage.getOrDefault(workload, WorkloadUsage.NONE);
    }

    QuotaAmount used() {
        return usage.values().stream().map(WorkloadUsage::used).reduce(QuotaAmount.NONE, QuotaAmount::plus);
    }
}
