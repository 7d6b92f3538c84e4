package io.qonnect.agent.data;

import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.TaskResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A reason for which the claims of a component cannot leave their cluster. The home looks for one between moves, in each
 * round of a move, and a last time before it stops the pods.
 *
 * @param message a clause with a remedy
 * @param claimLost whether a claim is gone or being deleted
 */
record MoveObstacle(String message, boolean claimLost) {
    /** Each snapshot is listed in reports and decisions, whose size is limited. */
    private static final int MAX_CLAIMS = 64;

    /**
     * Returns the worst obstacle.
     *
     * @param claims the component's bound claims
     * @param workloads see {@link DataCluster#foreignWorkloads}
     */
    static Optional<MoveObstacle> among(List<Claim> claims, Map<String, String> workloads) {
        return ofDeletion(claims)
                .or(() -> claims.stream()
                        .flatMap(claim -> ofForeignUser(claim, workloads).stream())
                        .findFirst())
                .or(() -> claims.size() <= MAX_CLAIMS
                        ? Optional.empty()
                        : Optional.of(new MoveObstacle(
                                "the component has " + claims.size() + " PVCs, and at most " + MAX_CLAIMS + " can move",
                                false)));
    }

    /** Finds a claim that is being deleted. Only its pods keep such a claim, and no further pod can mount it. */
    static Optional<MoveObstacle> ofDeletion(List<Claim> claims) {
        return claims.stream()
                .filter(claim -> claim.bound() && claim.deleting())
                .findFirst()
                .map(claim -> new MoveObstacle(
                        "the PVC " + claim.name() + " is being deleted, and its data goes when its pods stop."
                                + " Copy the data out of a running pod, or set the reclaim policy of its volume to Retain",
                        true));
    }

    /** Finds a claim that is gone, or was replaced by another of its name. {@code expected} has the uids by name. */
    static Optional<MoveObstacle> ofLoss(List<Claim> claims, Map<String, String> expected) {
        return expected.entrySet().stream()
                .filter(known -> claims.stream().noneMatch(claim -> claim.uid().equals(known.getValue())))
                .findFirst()
                .map(known -> new MoveObstacle("the PVC " + known.getKey() + " was deleted during the move", true));
    }

    private static Optional<MoveObstacle> ofForeignUser(Claim claim, Map<String, String> workloads) {
        return Optional.ofNullable(workloads.get(claim.name()))
                .map(workload -> "the " + workload + " mounts the PVC " + claim.name()
                        + ", and would stay behind with outdated data. Put it into the component, or delete it")
                .or(() -> claim.users().stream()
                        .filter(user -> !user.own())
                        .findFirst()
                        .map(user -> "the pod " + user.pod() + " uses the PVC " + claim.name()
                                + ", and is no part of the component"))
                .map(message -> new MoveObstacle(message, false));
    }

    /** Returns a record whose task has failed for this obstacle. */
    DataRecord fail(DataRecord record, DataTask task) {
        return record.withResult(TaskResult.failed(task, message).withClaimLost(claimLost))
                .withClaimObstacle(message);
    }
}
