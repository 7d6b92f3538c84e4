package io.qonnect.agent.data;

import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.data.DataPermit;
import io.qonnect.kb.data.DataState;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.data.TaskResult;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives and withdraws the permit of a component, before a command touches its other objects. A permit needs both the
 * lead's word and claims that have the current data. A command to stop withdraws it, or is refused as a whole.
 */
public final class PermitKeeper {
    /** How long after the start of a stay the data is first measured. */
    static final Duration FIRST_MEASUREMENT = Duration.ofSeconds(20);

    private static final String WAY_OUT =
            "To start on the PVCs as they are, publish a version without data, which deletes only incomplete copies";

    private final DataCluster cluster;
    private final Command command;
    private final ClaimLayout layout;
    private final Instant now;

    /**
     * The result of a command for the permit.
     *
     * @param hasData whether the agent must go on looking after the component's data
     * @param refusal why the pods must not start, or must not stop, although the command asks for that; null = nothing was refused
     */
    public record Outcome(boolean hasData, @Nullable String refusal) {}

    public PermitKeeper(DataCluster cluster, Command command, Instant now) {
        this.cluster = cluster;
        this.command = command;
        this.layout = new ClaimLayout(command);
        this.now = now;
    }

    /** Brings the permit into line with the command. Doing that again changes nothing. The inventory has rejected older commands. */
    public Outcome apply() throws ApiFailure {
        DataTask task = command.data();
        DataRecord stored = cluster.read().orElse(null);
        if (stored == null && (task == null || task.kind().cleansUp())) {
            return new Outcome(task != null, null);
        }
        DataRecord record = (stored == null ? DataRecord.none(now) : stored).following(command, now);
        if (!layout.workloads().isEmpty()) {
            record = record.withUser(PodUser.of(layout.podOwners()).orElse(null));
        }
        if (task == null && isObsolete(record)) {
            forget(record);
            return new Outcome(false, null);
        }
        Optional<String> refusal = Optional.empty();
        DataRecord next = record;
        if (command.action() == Command.Action.Stop) {
            if (task != null && task.kind() == DataTask.Kind.Save && record.permitted()) {
                next = stopForSave(record, task);
                refusal = Optional.ofNullable(next.result()).map(TaskResult::failure);
            } else {
                // any other task says that the home is elsewhere, so pods that ran on would be a second writer
                refusal = task == null && record.permitted()
                        ? MoveObstacle.ofDeletion(mountedClaims()).map(MoveObstacle::message)
                        : Optional.empty();
                next = record.withPermitted(refusal.isPresent());
            }
        } else if (task != null && task.kind().permitsPods()) {
            DataRecord known = stored == null ? recover(record, task.stay()) : record;
            refusal = refusal(known, task.stay());
            next = refusal.isEmpty() ? grant(known, task) : record.withPermitted(false);
        } else if (command.action() == Command.Action.Run && !record.permitted()) {
            // no pod could start, and applying a listed claim would take its mark off
            refusal = Optional.of(
                    "the lead has not asked for a start permit, so it is probably of an earlier release. Upgrade the leads");
        }
        if (!next.equals(stored)) {
            cluster.write(next);
        }
        return new Outcome(true, refusal.orElse(null));
    }

    /** Withdraws the permit if the last backup can cover every claim of the earlier rounds. Otherwise fails the task, for good. */
    private DataRecord stopForSave(DataRecord record, DataTask task) throws ApiFailure {
        if (record.result() != null) {
            return record;
        }
        List<Claim> claims = ownClaims().stream().filter(Claim::bound).toList();
        // an idle workload is no reason to stay in a cluster where the component does not start
        Map<String, String> workloads = task.goesBack() ? Map.of() : cluster.foreignWorkloads(claims);
        return MoveObstacle.ofLoss(claims, record.claims())
                .or(() -> MoveObstacle.among(claims, workloads))
                .map(obstacle -> obstacle.fail(record, task))
                .orElseGet(() -> record.covering(claims).withPermitted(false));
    }

    /** Returns the claims of the component's pods. A command to stop may have no manifests that name them. */
    private List<Claim> mountedClaims() throws ApiFailure {
        return cluster.claims().stream()
                .filter(claim -> claim.users().stream().anyMatch(Claim.User::own))
                .toList();
    }

    /** Whether a command without a task ends all care for the data in this cluster. */
    private boolean isObsolete(DataRecord record) {
        return switch (command.action()) {
            case Run -> layout.workloads().stream().noneMatch(DataPermit::isRequiredBy);
            case Stop -> command.permanent() || record.state() == DataState.None;
            case Release, Sealed, UNKNOWN -> false;
        };
    }

    /**
     * Deletes the record. Whole copies become ordinary claims if the component runs without {@code data}. All others are deleted,
     * unless they are to be kept and may have the newest data.
     */
    private void forget(DataRecord record) throws ApiFailure {
        if (!cluster.stopJobs()) {
            throw ApiFailure.stillTerminating("a Job for the data of " + command.component());
        }
        boolean runs = command.action() == Command.Action.Run;
        for (Claim claim : cluster.claims()) {
            if (claim.mark() == null || !record.claims().containsKey(claim.name())) {
                continue;
            }
            if (runs
                    && !claim.deleting()
                    && (!claim.isBeingRestored() || record.state().isComplete())) {
                cluster.mark(claim, null);
            } else if (!claim.deleting() && !(claim.kept() && record.state().isComplete())) {
                // such a copy must not be retained either, or a later application could start on it
                cluster.delete(claim);
            }
        }
        cluster.closeStore();
        cluster.remove();
    }

    /** Replaces a record that somebody has deleted in the home. That is safe if the claims are still there, and are no copies. */
    private DataRecord recover(DataRecord none, long stay) throws ApiFailure {
        return stay > 0 && ownClaims().stream().anyMatch(Claim::bound)
                ? none.withState(DataState.Current).withStay(stay)
                : none;
    }

    private Optional<String> refusal(DataRecord record, long stay) throws ApiFailure {
        if (stay > 0 && !(record.state().isComplete() && record.stay() == stay)) {
            return Optional.of(
                    "this cluster should have the data, and has " + describe(record.state()) + ". " + WAY_OUT);
        }
        if (record.permitted()) {
            return Optional.empty();
        }
        List<Claim> claims = ownClaims();
        // a move that goes back may save restored claims on which no pod has had a permit
        boolean restored = stay > 0
                && (record.state() == DataState.Restored
                        || (record.state() == DataState.Saved && claims.stream().allMatch(Claim::isBeingRestored)));
        boolean mayBeOutdated = stay == 0 && record.state() != DataState.None && record.state() != DataState.Current;
        Optional<String> copy = claims.stream()
                .filter(claim -> claim.mark() == null
                        ? mayBeOutdated && claim.uid().equals(record.claims().get(claim.name()))
                        : !(restored && record.claims().containsKey(claim.name())))
                .map(claim -> "the PVC " + claim.name()
                        + " is an old or incomplete copy of the data. To start empty, delete the PVC. " + WAY_OUT)
                .findFirst();
        return copy.or(() -> record.claims().entrySet().stream()
                .filter(known -> stay > 0
                        && layout.owns(known.getKey())
                        && claims.stream()
                                .noneMatch(claim -> claim.uid().equals(known.getValue()) && !claim.deleting()))
                .map(known -> "the PVC " + known.getKey() + " was deleted during a move. " + WAY_OUT)
                .findFirst());
    }

    private static String describe(DataState state) {
        return switch (state) {
            case None -> "no record of it";
            case Restoring -> "an incomplete copy";
            case Current, Saved, Restored, Released, UNKNOWN -> "a copy from another time";
        };
    }

    private DataRecord grant(DataRecord record, DataTask task) throws ApiFailure {
        if (record.permitted()) {
            return record;
        }
        for (Claim claim : ownClaims()) {
            if (claim.mark() != null) {
                cluster.mark(claim, null);
            }
        }
        DataRecord current = record.state().isComplete()
                ? record
                : record.withStay(record.stay() + 1).withBytes(null);
        return current.withState(DataState.Current)
                .withStay(Math.max(current.stay(), task.stayElsewhere() + 1))
                .withPermitted(true)
                .withClaims(Map.of())
                .withChecksums(Map.of())
                .withClaimObstacle(null)
                .withFileObstacle(null)
                .withSince(now)
                .withMeasureAt(now.plus(FIRST_MEASUREMENT));
    }

    private List<Claim> ownClaims() throws ApiFailure {
        return cluster.claims().stream()
                .filter(claim -> layout.owns(claim.name()))
                .toList();
    }
}
