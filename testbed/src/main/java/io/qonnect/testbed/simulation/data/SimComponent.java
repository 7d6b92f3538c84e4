package io.qonnect.testbed.simulation.data;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.data.DataRecord;
import io.qonnect.agent.data.DataTaskRunner;
import io.qonnect.agent.data.PermitKeeper;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One component in one cluster: its objects, and the part of the agent that looks after it. The permit and the tasks are
 * handled by production code, in the order in which {@code ComponentReconciler} and {@code DataTaskController} call it.
 */
final class SimComponent {
    final SimWorld world;
    final ClusterConditions cluster;
    final ComponentKey key;
    final WriteLedger ledger;
    final Map<String, SimVolume> volumes = new TreeMap<>();
    final SimWorkload pods;
    final SimMoverJobs jobs;

    @Nullable
    DataRecord record;

    private final SimDataCluster port = new SimDataCluster(this);

    /** The newest command in the topic, and the newest that this process of the agent has read. */
    private @Nullable Command inTopic;

    private @Nullable Command received;

    /** The command that the inventory records, and what it records with it. */
    private @Nullable Command recorded;

    private boolean hasData;
    private boolean listsClaims;
    private boolean gone;
    private boolean fenced;

    private boolean unread;
    private boolean applied;
    private @Nullable String refusal;
    private DataTaskRunner.@Nullable Progress progress;
    private @Nullable Instant nextStep;

    SimComponent(SimWorld world, ClusterConditions cluster, ComponentKey key, WriteLedger ledger) {
        this.world = world;
        this.cluster = cluster;
        this.key = key;
        this.ledger = ledger;
        this.pods = new SimWorkload(this, world);
        this.jobs = new SimMoverJobs(this, world);
        ledger.watch(this);
    }

    SimVolume volume(String name) {
        return Objects.requireNonNull(volumes.get(name), name);
    }

    SimVolume ensureVolume(String name) {
        return volumes.computeIfAbsent(name, absent -> new SimVolume(name, "uid-" + world.nextNumber()));
    }

    boolean canBind(SimVolume volume) {
        return volume.bound || cluster.startFault() != StartFault.NoVolume;
    }

    boolean hasPermit() {
        return record != null && record.permitted();
    }

    boolean isBeingRemoved() {
        return recorded != null && recorded.permanent();
    }

    /** Returns why the agent gives no permit; null = it has refused nothing. */
    @Nullable
    String refusal() {
        return refusal;
    }

    /** Whether the agent has carried out the newest command, apart from its task. */
    boolean hasCaughtUp() {
        return inTopic == null
                || (recorded != null
                        && !inTopic.stamp().isAbove(recorded.stamp())
                        && (recorded.action() == Command.Action.Run ? applied : gone));
    }

    /** Whether no command asks for anything here, and no Job is left. */
    boolean isIdle() {
        return hasCaughtUp() && gone && jobs.isEmpty() && (inTopic == null || inTopic.data() == null);
    }

    void append(Command command) {
        inTopic = command;
        unread = true;
    }

    /** Reads the topic. A command that is sent again under its stamp is carried out again. */
    void receive() {
        if (inTopic != null && unread) {
            unread = false;
            received = inTopic;
            applied = false;
        }
    }

    void loseMemory() {
        received = null;
        unread = true;
        applied = false;
        refusal = null;
        progress = null;
        nextStep = world.now();
    }

    void fence() {
        fenced |= pods.fence();
    }

    /** Lets Kubernetes work for one tick. */
    void advance() {
        pods.advance();
        jobs.advance();
        for (SimVolume volume : List.copyOf(volumes.values())) {
            if (volume.deleting && pods.usersOf(volume.name).isEmpty() && !jobs.mounts(volume.name)) {
                volumes.remove(volume.name);
                ledger.onGone(volume);
                // the agent puts back what others delete
                applied &= volume.mistake == null;
            }
        }
    }

    /** Lets the agent work for one tick. */
    void work() {
        try {
            if (received != null && !applied) {
                execute(received);
            }
            if (recorded != null && recorded.action() != Command.Action.Run && applied && !gone) {
                finishStop(recorded);
            }
            if (hasData && nextStep != null && !world.now().isBefore(nextStep)) {
                step();
            }
        } catch (ApiFailure retried) {
            world.log(this + " tries again: " + retried.getMessage());
        }
    }

    private void execute(Command command) throws ApiFailure {
        if (recorded != null && command.stamp().isBelow(recorded.stamp())) {
            received = recorded;
            return;
        }
        cluster.beforeWrite();
        gone &= recorded != null && recorded.stamp().equals(command.stamp());
        recorded = command;
        hasData |= command.data() != null;
        listsClaims |= command.action() == Command.Action.Run;
        nextStep = world.now();
        refusal = null;
        if (hasData) {
            PermitKeeper.Outcome outcome = new PermitKeeper(port, command, world.now()).apply();
            cluster.beforeWrite();
            hasData = outcome.hasData();
            progress = hasData ? progress : null;
            refusal = outcome.refusal();
            if (!hasData && refusal == null && command.action() == Command.Action.Run) {
                ledger.onRunWithoutData();
            }
        }
        if (refusal == null) {
            applyObjects(command);
            applied = true;
        }
    }

    private void applyObjects(Command command) throws ApiFailure {
        cluster.beforeWrite();
        if (command.action() != Command.Action.Run) {
            if (hasData) {
                ledger.onStop(this);
            }
            pods.delete();
            fenced = false;
        } else if (fenced && !cluster.isAfterSilence(command)) {
            return;
        }
        fenced = false;
        for (JsonNode object : command.objects()) {
            String kind = object.path("kind").asText();
            if (kind.equals("PersistentVolumeClaim")) {
                SimVolume listed = ensureVolume(object.at("/metadata/name").asText());
                if (listed.deleting && listed.mistake == null) {
                    throw ApiFailure.stillTerminating(listed.name);
                }
            } else if (kind.equals("Deployment") || kind.equals("StatefulSet")) {
                pods.apply(object);
            }
        }
    }

    /** Deletes the claims without a volume, or all claims of a deleted component, and notes when nothing is left. */
    private void finishStop(Command stop) {
        List<SimVolume> doomed = volumes.values().stream()
                .filter(volume -> listsClaims && (stop.permanent() || !volume.bound))
                .toList();
        for (SimVolume volume : doomed) {
            if (!ledger.isGivenUp()) {
                ledger.onDestroy(this, volume, "deleted");
            }
            volume.deleting = true;
        }
        if (doomed.isEmpty() && pods.isGone()) {
            gone = true;
            listsClaims &= !stop.permanent();
            nextStep = world.now();
        }
    }

    private void step() throws ApiFailure {
        progress = received == null || recorded == null
                ? DataTaskRunner.Progress.stored(port)
                : new DataTaskRunner(port, received, world.now())
                        .step(gone && recorded.stamp().equals(received.stamp()));
        Duration next = progress.next();
        nextStep = next == null ? null : world.now().plus(next);
    }

    /** Returns the agent's report; null = it has nothing to say yet. */
    @Nullable
    ComponentReport report() {
        if (recorded == null || (hasData && progress == null)) {
            return null;
        }
        ComponentReport report = ComponentReport.builder(
                        key, recorded.stamp(), recorded.generation(), condition(recorded))
                .podsScheduled(pods.isAvailable())
                .readyReplicas(pods.ready())
                .wantedReplicas(pods.wanted())
                .reason(
                        refusal == null
                                ? pods.fault()
                                : recorded.action() == Command.Action.Run
                                        ? ComponentReport.DATA_NOT_CURRENT
                                        : ComponentReport.STOP_REFUSED)
                .message(refusal)
                .data(hasData && progress != null ? progress.report() : null)
                .build();
        Set<String> kept = new TreeSet<>(listsClaims ? volumes.keySet() : Set.of());
        if (hasData && progress != null) {
            kept.addAll(progress.claims());
        }
        return gone && !kept.isEmpty() ? report.withKeptClaims(String.join(", ", kept)) : report;
    }

    private CopyCondition condition(Command command) {
        if (command.action() != Command.Action.Run) {
            return gone ? CopyCondition.Gone : CopyCondition.Progressing;
        } else if (refusal != null) {
            return CopyCondition.Blocked;
        } else if (fenced) {
            return CopyCondition.Fenced;
        }
        return (applied || received == null) && pods.isAvailable()
                ? CopyCondition.Available
                : CopyCondition.Progressing;
    }

    @Override
    public String toString() {
        return key + "@" + cluster.name;
    }
}
