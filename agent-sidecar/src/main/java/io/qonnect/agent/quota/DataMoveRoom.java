package io.qonnect.agent.quota;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.data.ClaimLayout;
import io.qonnect.agent.data.ComponentPod;
import io.qonnect.agent.data.PodTies;
import io.qonnect.demand.QuotaAmount;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.Snapshot;
import java.util.List;
import java.util.stream.Stream;

/** The room in a quota for the task of one command: the pods that work on data, and the claims that they fill. */
final class DataMoveRoom {
    private final DataTask task;
    private final ClaimLayout layout;

    private DataMoveRoom(DataTask task, ClaimLayout layout) {
        this.task = task;
        this.layout = layout;
    }

    /** Returns the room of each command that has a task with Jobs. */
    static Stream<DataMoveRoom> allOf(Stream<Command> commands) {
        return commands.flatMap(command -> Stream.ofNullable(command.data())
                .filter(task -> task.kind() != DataTask.Kind.Release)
                .map(task -> new DataMoveRoom(task, new ClaimLayout(command))));
    }

    /** Returns the manifests of the claims that the task fills. They count as placed for as long as the task lasts. */
    Stream<JsonNode> claims() {
        return filled().flatMap(List::stream).map(layout::manifest);
    }

    /**
     * Returns the most that the task's pods request at one time.
     *
     * @param existing the claims of the namespace
     * @param defaultRequest the most that a LimitRange makes a container request
     */
    QuotaAmount pods(List<JsonNode> existing, QuotaAmount defaultRequest) {
        List<String> own = existing.stream()
                .map(claim -> claim.at("/metadata/name").asText())
                // the command to delete an old copy has no manifests, so any claim may be one of its own
                .filter(claim -> task.kind() == DataTask.Kind.Discard || layout.owns(claim))
                .toList();
        // claims are backed up and measured in groups, and checked one by one before they are overwritten or deleted
        boolean checks = task.kind().fillsClaims() || task.kind() == DataTask.Kind.Discard;
        long readers = checks ? own.size() : layout.groups(own).size();
        QuotaAmount reading = podOf(1, defaultRequest).times(Math.max(1, readers));
        if (task.kind() == DataTask.Kind.Seed || task.kind() == DataTask.Kind.Save) {
            return layout.groups(own).stream()
                    .map(group -> amountOf(group.backupRequest(task.kind() == DataTask.Kind.Save)))
                    .reduce(reading, QuotaAmount::plus);
        }
        List<ClaimLayout.Group> restored = filled().map(layout::group).toList();
        List<ClaimLayout.Group> pulled = restored.isEmpty() ? List.of() : layout.groupsBeside(restored);
        return Stream.concat(restored.stream(), pulled.stream())
                .map(group -> destinationPod(group, defaultRequest))
                .reduce(QuotaAmount.NONE, QuotaAmount::plus)
                .maxWith(reading);
    }

    /** Returns the claims of each snapshot to restore. The source has named them, so foreign ones are left out. */
    private Stream<List<String>> filled() {
        return task.snapshots().stream()
                .map(Snapshot::claims)
                .map(claims -> claims.keySet().stream().filter(layout::owns).toList())
                .filter(claims -> !claims.isEmpty());
    }

    /** Returns the request of a pod that is scheduled like those of a group, and has a container for each of their images. */
    private QuotaAmount destinationPod(ClaimLayout.Group group, QuotaAmount defaultRequest) {
        List<ComponentPod> pods = layout.ties(group.claims()).sharing(PodTies.NODE, group.pods());
        boolean hasOverhead = pods.stream().anyMatch(pod -> pod.spec().hasNonNull("runtimeClassName"));
        return podOf(1 + group.images().size(), defaultRequest)
                .plus(group.claims().isEmpty() ? QuotaAmount.NONE : amountOf(ComponentPod.peakRequest(pods)))
                .plus(hasOverhead ? PlacedWorkload.MAX_INJECTED : QuotaAmount.NONE);
    }

    private static QuotaAmount amountOf(Resources request) {
        return new QuotaAmount(0, request.cpuMillis(), request.memoryBytes(), 0, 0);
    }

    private static QuotaAmount podOf(int containers, QuotaAmount defaultRequest) {
        return defaultRequest.times(containers).plus(new QuotaAmount(1, 0, 0, 0, 0));
    }
}
