package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.FencedWorkloadMarker;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.ObjectUpdateApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.claims.ObjectDeleter;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.InventoryEditor;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import io.qonnect.agent.reconcile.exclusive.ExclusiveComponentWriteGuard;
import io.qonnect.agent.reconcile.exclusive.ExclusiveWorkloadStartGuard;
import io.qonnect.agent.reconcile.fields.IgnoredFieldPreserver;
import io.qonnect.agent.reconcile.fields.PausedObjectFilter;
import io.qonnect.agent.reconcile.handover.AdoptedPodTemplatePreserver;
import io.qonnect.agent.reconcile.handover.ApplicationHandover;
import io.qonnect.agent.reconcile.handover.InheritedPodTemplatePreserver;
import io.qonnect.agent.reconcile.handover.ObjectAdopter;
import io.qonnect.agent.reconcile.handover.ObjectOwnershipTransfer;
import io.qonnect.agent.reconcile.handover.OperatorServiceAdopter;
import io.qonnect.agent.reconcile.jobs.JobApplier;
import io.qonnect.agent.reconcile.links.HostAliasInjector;
import io.qonnect.agent.reconcile.links.StandInServiceRegistry;
import io.qonnect.agent.reconcile.replace.ComponentUpdatePreparer;
import io.qonnect.agent.reconcile.replace.LoadBalancerConverter;
import io.qonnect.agent.reconcile.replace.ObjectReplacer;
import io.qonnect.agent.reconcile.replace.ReplicaCountPreserver;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Applies the objects of components that should run. */
final class ComponentApplier {
    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final ExclusiveWorkloadStartGuard exclusive;
    private final CommandConflictChecker preflightCheck;

    private final StandInServiceRegistry linked;

    ComponentApplier(
            MemberClusterApi api,
            OwnershipLabeler objectLabels,
            ExclusiveComponentWriteGuard permit,
            StandInServiceRegistry linked) {
        this.linked = linked;
        this.api = api;
        this.objectLabels = objectLabels;
        this.exclusive = new ExclusiveWorkloadStartGuard(api, objectLabels, permit);
        this.preflightCheck = new CommandConflictChecker(api, objectLabels);
    }

    /** Returns whether any object of a component that was started here still exists. */
    boolean runs(ComponentKey component, @Nullable InventoryEntry before) throws ApiFailure {
        if (before == null || before.action() != Command.Action.Run) {
            return false;
        }
        for (ObjectRef ref : before.objects()) {
            if (api.find(ref)
                    .filter(live -> objectLabels.belongsToAnyComponent(live, component.application()))
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Prepares an attempt to apply a command.
     *
     * @param read the objects that were read already; empty = the object does not exist
     */
    Attempt attempt(
            Command command, Map<ObjectRef, Optional<JsonNode>> read, InventoryEditor editor, ObjectDeleter deleter) {
        return new Attempt(command, read, editor, deleter);
    }

    /** One attempt to apply one command. */
    final class Attempt {
        private final Command command;
        private final Map<ObjectRef, Optional<JsonNode>> read;
        private final Map<ObjectRef, ObjectFingerprint> left = new TreeMap<>();
        private final List<String> found = new ArrayList<>();
        private final List<String> kept = new ArrayList<>();
        private final ObjectAdopter adoption;
        private final ComponentUpdatePreparer preparer;
        private final KubeObjectWriter writer;
        private final InventoryEditor editor;
        private final ObjectDeleter deleter;
        private boolean foundNothing;

        private Attempt(
                Command command,
                Map<ObjectRef, Optional<JsonNode>> read,
                InventoryEditor editor,
                ObjectDeleter deleter) {
            this.command = command;
            this.read = read;
            this.editor = editor;
            this.deleter = deleter;
            ObjectUpdateApi updateApi = api.changes();
            this.adoption = new ObjectAdopter(updateApi, objectLabels, command);
            ReplicaCountPreserver autoscaled = new ReplicaCountPreserver(api, updateApi, command, editor);
            ObjectReplacer replacing = new ObjectReplacer(api, updateApi, objectLabels, editor, deleter);
            this.preparer = new ComponentUpdatePreparer(
                    api, updateApi, objectLabels, exclusive, replacing, autoscaled, command);
            this.writer = new KubeObjectWriter(api, adoption, preparer, deleter, found, kept);
        }

        /** Returns each object's fingerprint after the apply, used to detect later changes by others. */
        Map<ObjectRef, ObjectFingerprint> left() {
            return left;
        }

        /** Returns one message, without a full stop, for each change by others that this attempt found. */
        List<String> found() {
            return found;
        }

        /**
         * Returns one message, without a full stop, for each object that was left unchanged because the server refused
         * to accept it again.
         */
        List<String> kept() {
            return kept;
        }

        /**
         * Applies all objects of the command. If any object is blocked, for example by another owner, no object is
         * applied.
         *
         * @return the outcome that says what blocks the command; empty = every object is applied
         */
        Optional<CommandOutcome> apply() throws ApiFailure {
            Map<ObjectRef, Optional<JsonNode>> live = readObjects();
            left.putAll(new PausedObjectFilter(api, objectLabels, command)
                    .leaveAlone(live, editor.entry().details()));
            skipSharedObjects(live);
            new OperatorServiceAdopter(api, objectLabels, command).take(live);
            foundNothing = left.isEmpty() && live.values().stream().allMatch(Optional::isEmpty);
            Optional<CommandOutcome> blockingOutcome =
                    preflightCheck.first(command, editor.inventory(), live).or(() -> fenceObstacle(live));
            if (blockingOutcome.isEmpty()) {
                new ApplicationHandover(api, objectLabels, command).take(live, editor);
                adoption.prepare(live);
                preparer.prepare(live, newJobsAndClaims(live));
                if (foundNothing) {
                    createIndependent(live);
                }
            }
            for (JsonNode object : command.objects()) {
                Optional<JsonNode> existing = live.get(ObjectRef.of(object));
                if (blockingOutcome.isPresent()) {
                    return blockingOutcome;
                }
                if (existing != null) {
                    blockingOutcome = apply(object, existing);
                    recordJob(object);
                }
            }
            return blockingOutcome;
        }

        /**
         * Creates in parallel the objects that depend on no others, such as ConfigMaps and Services. Removes them from
         * {@code live}, so that they are not applied a second time.
         */
        private void createIndependent(Map<ObjectRef, Optional<JsonNode>> live) throws ApiFailure {
            List<ObjectNode> marked = IndependentObjectSelector.toCreate(command.objects(), live).stream()
                    .map(object -> objectLabels.mark(object, command.component(), command.stamp()))
                    .toList();
            for (JsonNode stored : api.applyAll(marked)) {
                left.put(ObjectRef.of(stored), ObjectFingerprint.of(stored));
                live.remove(ObjectRef.of(stored));
            }
        }

        /** Returns whether none of the objects existed when the attempt began. */
        boolean noObjectsExisted() {
            return foundNothing;
        }

        /**
         * Removes from {@code live} the shared objects, such as ConfigMaps, that this command need not write. An object
         * is skipped if another component has written it with a command that is at least as new, or if the cluster's
         * administrators provide an object of that name. Their access policy never stands in for the application's.
         */
        private void skipSharedObjects(Map<ObjectRef, Optional<JsonNode>> live) throws ApiFailure {
            for (ObjectRef ref : List.copyOf(live.keySet())) {
                JsonNode existing = live.getOrDefault(ref, Optional.empty()).orElse(null);
                if (existing != null
                        && ObjectIds.mayBeShared(ref.id())
                        && (isWrittenByAnother(existing) || isProvided(ref, existing))) {
                    live.remove(ref);
                }
            }
        }

        private boolean isWrittenByAnother(JsonNode live) {
            return objectLabels.belongsToAnyComponent(live, command.component().application())
                    && ObjectOwnershipTransfer.isOwnedByOtherComponent(live, command.component(), editor.inventory())
                    && !objectLabels.stampOf(live).isBelow(command.stamp());
        }

        private boolean isProvided(ObjectRef ref, JsonNode live) throws ApiFailure {
            return !ObjectScope.isAccessPolicy(ref.id())
                    && command.shared().stream().map(ObjectRef::of).anyMatch(ref::equals)
                    && preflightCheck
                            .first(command, editor.inventory(), Map.of(ref, Optional.of(live)))
                            .filter(obstacle -> obstacle.phase() == CommandOutcome.Phase.Blocked)
                            .isPresent();
        }

        /** Returns the Jobs and volume claims that this command creates, or creates again. */
        private List<JsonNode> newJobsAndClaims(Map<ObjectRef, Optional<JsonNode>> live) {
            List<JsonNode> created = new ArrayList<>();
            for (JsonNode object : command.objects()) {
                ObjectRef ref = ObjectRef.of(object);
                Optional<JsonNode> existing = live.get(ref);
                if (existing == null) {
                    continue;
                }
                if (JobRunPolicy.isJob(ref)
                        ? !JobRunPolicy.hasAlreadyRun(object, command, editor.entry())
                                && !isStartedJob(object, existing)
                        : VolumeClaimManager.isClaim(ref) && existing.isEmpty()) {
                    created.add(object);
                }
            }
            return created;
        }

        /**
         * Returns the reason why existing workloads of an exclusive component (allowed in only one cluster at a time)
         * must not be touched now; empty = they may be.
         */
        private Optional<CommandOutcome> fenceObstacle(Map<ObjectRef, Optional<JsonNode>> live) {
            return live.entrySet().stream()
                    .filter(each -> each.getValue()
                            .filter(FencedWorkloadMarker::isExclusive)
                            .isPresent())
                    .flatMap(each ->
                            exclusive.obstacle(command, editor.inventory(), each.getKey(), each.getValue()).stream())
                    .findFirst();
        }

        /**
         * Reads all objects before the first one is changed. If an earlier attempt began to apply this command, objects
         * whose kind is no longer served are left out, so that they do not make the other objects fail. Services that
         * currently route calls to other clusters are left out, too.
         */
        private Map<ObjectRef, Optional<JsonNode>> readObjects() throws ApiFailure {
            Map<ObjectRef, Optional<JsonNode>> live = new LinkedHashMap<>();
            ApiFailure notServed = null;
            for (ObjectRef ref : KubeObjects.refsOf(command)) {
                if (linked.has(command.component().application(), ref)) {
                    continue;
                }
                try {
                    Optional<JsonNode> known = read.get(ref);
                    live.put(ref, known == null ? api.get(ref) : known);
                } catch (ApiFailure failure) {
                    if (!failure.isNotServed()) {
                        throw failure;
                    }
                    notServed = failure;
                    kept.add(ref.text() + " cannot be put back: " + failure.getMessage());
                }
            }
            if (notServed != null && !wasApplied(live.values())) {
                throw notServed;
            }
            return live;
        }

        /**
         * Returns whether an earlier attempt has begun to apply this command. That is the case if a live object is
         * annotated as applied by this command, or if a Job was recorded for this version of the application. The
         * cluster must have served all of the command's kinds at that time, because nothing is applied otherwise.
         */
        private boolean wasApplied(Collection<Optional<JsonNode>> live) {
            InventoryEntry entry = editor.entry();
            return live.stream()
                            .flatMap(Optional::stream)
                            .anyMatch(existing -> objectLabels.hasStamp(existing, command.stamp()))
                    || entry.jobs().values().stream().anyMatch(job -> job.generation() == command.generation());
        }

        /**
         * Records a Job in the inventory as soon as the Job is created. Applying a later object of the command may keep
         * failing, and the Job may finish and be deleted in the meantime.
         */
        private void recordJob(JsonNode object) throws ApiFailure {
            ObjectRef ref = ObjectRef.of(object);
            InventoryEntry entry = editor.entry();
            if (JobRunPolicy.isJob(ref) && left.containsKey(ref)) {
                Map<String, CreatedJob> jobs = new TreeMap<>(entry.jobs());
                jobs.put(ref.name(), JobRunPolicy.toInventory(command, object, entry));
                editor.update(now -> now.withJobs(jobs));
            }
        }

        /**
         * Applies an object, and after a version conflict reads, checks and applies the object once more. Such
         * conflicts are common while pods start, as controllers keep writing the object's status. Retrying the whole
         * command would run into the same conflict.
         */
        private Optional<CommandOutcome> apply(JsonNode object, Optional<JsonNode> live) throws ApiFailure {
            try {
                return applyOn(live, object);
            } catch (ApiFailure failure) {
                // do not retry an object that is being adopted: the adoption was prepared for exactly the version that
                // was read
                if (!failure.isConflict()
                        || failure.isWaitingForDeletion()
                        || live.filter(adoption::shouldAdopt).isPresent()) {
                    throw failure;
                }
            }
            ObjectRef ref = ObjectRef.of(object);
            Optional<JsonNode> now = api.get(ref);
            Optional<CommandOutcome> obstacle = preflightCheck.first(command, editor.inventory(), Map.of(ref, now));
            return obstacle.isPresent() ? obstacle : applyOn(now, object);
        }

        private Optional<CommandOutcome> applyOn(Optional<JsonNode> live, JsonNode object) throws ApiFailure {
            ObjectRef ref = ObjectRef.of(object);
            ObjectNode marked = objectLabels.mark(
                    IgnoredFieldPreserver.preserve(object, live.orElse(null), command),
                    command.component(),
                    command.stamp());
            LoadBalancerConverter converter = new LoadBalancerConverter(api);
            if (live.isPresent() && converter.mustRecreate(marked, live.get())) {
                ObjectDeleter.Deletion deletion = () -> deleter.deleteToReplace(
                        live.get(),
                        () -> api.delete(ref, live.get()),
                        "this cluster sets up a load balancer when its Service is created; it is created again");
                left.put(ref, ObjectFingerprint.of(api.apply(converter.makeRoom(marked, live.get(), deletion), true)));
                return Optional.empty();
            }
            boolean alreadyRan =
                    JobRunPolicy.hasAlreadyRun(object, command, editor.entry()) || isStartedJob(object, live);
            if (live.isEmpty() && alreadyRan) {
                return Optional.empty();
            }
            live.ifPresent(existing -> expect(marked, existing));
            new HostAliasInjector(api, objectLabels, linked, command).addHostAliases(marked, live);
            if (live.isPresent() && command.lastReport() == null) {
                InheritedPodTemplatePreserver.keep(marked, live.get(), api.changes());
            }
            if (FencedWorkloadMarker.isExclusive(object)) {
                Optional<CommandOutcome> blockingOutcome = exclusive.obstacle(command, editor.inventory(), ref, live);
                if (blockingOutcome.isPresent()) {
                    return blockingOutcome;
                }
                if (live.isEmpty()) {
                    exclusive.prepare(marked);
                }
            }
            boolean alreadyApplied = live.isPresent()
                    && (!ObjectIds.mayBeShared(ref.id()) || objectLabels.isOf(live.get(), command.component()))
                    && objectLabels.hasStamp(live.get(), command.stamp())
                    && !FencedWorkloadMarker.isPrepared(live.get());
            if (alreadyApplied) {
                left.put(
                        ref,
                        ObjectFingerprint.of(writer.applySameStamp(
                                new JobApplier(api, deleter, marked, live.get(), alreadyRan), marked, live.get())));
                return Optional.empty();
            }
            JsonNode existing = live.orElse(null);
            JsonNode stored =
                    writer.applyNewStamp(new JobApplier(api, deleter, marked, existing, alreadyRan), marked, existing);
            left.put(
                    ref, ObjectFingerprint.of(existing == null ? preparer.setInitialReplicas(marked, stored) : stored));
            return Optional.empty();
        }

        /**
         * Makes the live object's version a precondition of the apply. If the workload was adopted from others, its
         * unchanged pod template stays without QONNECT's labels, so that its pods do not restart. A component that must
         * never run in two clusters ({@code command.lastReport()} is set) always gets the labels.
         */
        private void expect(ObjectNode marked, JsonNode live) {
            if (command.lastReport() == null) {
                AdoptedPodTemplatePreserver.keep(marked, live);
            }
            OwnershipLabeler.expect(marked, live);
        }

        /**
         * Returns whether the object is an existing Job that was created from the same manifest, even if the inventory
         * does not say so.
         */
        private boolean isStartedJob(JsonNode object, Optional<JsonNode> live) {
            return JobRunPolicy.isJob(ObjectRef.of(object))
                    && live.filter(existing -> JobRunPolicy.hasSameManifest(existing, object)
                                    || objectLabels.hasStamp(existing, command.stamp()))
                            .isPresent();
        }
    }
}
