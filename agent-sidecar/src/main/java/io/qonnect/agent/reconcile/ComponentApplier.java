package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ComponentEntry;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.FenceMark;
import io.qonnect.agent.reconcile.api.MemberApi;
import io.qonnect.agent.reconcile.api.MemberApi.Written;
import io.qonnect.agent.reconcile.api.ObjectLabels;
import io.qonnect.agent.reconcile.api.UpdateApi;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.agent.reconcile.handover.AdoptedPodTemplate;
import io.qonnect.agent.reconcile.handover.InheritedPodTemplate;
import io.qonnect.agent.reconcile.handover.ObjectAdopter;
import io.qonnect.agent.reconcile.handover.ObjectHandover;
import io.qonnect.agent.reconcile.handover.OperatorHandover;
import io.qonnect.agent.reconcile.jobs.JobApplier;
import io.qonnect.agent.reconcile.jobs.JobRunPolicy;
import io.qonnect.agent.reconcile.links.LinkedServices;
import io.qonnect.agent.reconcile.links.OwnServiceAliases;
import io.qonnect.agent.reconcile.replace.ObjectReplacer;
import io.qonnect.agent.reconcile.replace.UpdatePreparation;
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
    private final MemberApi api;
    private final ObjectLabels objectLabels;
    private final ExclusiveStartGuard exclusive;
    private final PreflightCheck obstacles;
    private final InventoryWriter inventoryWriter;
    private final LinkedServices linked;

    ComponentApplier(MemberApi api, ObjectLabels objectLabels, ExclusivePermit permit, LinkedServices linked) {
        this.linked = linked;
        this.api = api;
        this.objectLabels = objectLabels;
        this.exclusive = new ExclusiveStartGuard(api, objectLabels, permit);
        this.obstacles = new PreflightCheck(api, objectLabels);
        this.inventoryWriter = new InventoryWriter(api);
    }

    /** Returns whether any object of a component that was started here still exists. */
    boolean runs(ComponentKey component, @Nullable ComponentEntry before) throws ApiFailure {
        if (before == null || before.action() != Command.Action.Run) {
            return false;
        }
        for (ObjectRef ref : before.objects()) {
            if (api.find(ref)
                    .filter(live -> objectLabels.isOfAComponent(live, component.application()))
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }

    Attempt attempt(Command command, Written written) {
        return new Attempt(command, written);
    }

    /** One attempt to apply one command. */
    final class Attempt {
        private final Command command;
        private final Map<ObjectRef, Optional<JsonNode>> read;
        private final Map<ObjectRef, ObjectFingerprint> left = new TreeMap<>();
        private final List<String> found = new ArrayList<>();
        private final List<String> kept = new ArrayList<>();
        private final ObjectAdopter adoption;
        private final UpdatePreparation preparation;
        private final ObjectWriter writer;
        private AppInventory inventory;
        private boolean foundNothing;

        private Attempt(Command command, Written written) {
            this.command = command;
            this.read = written.read();
            this.inventory = written.inventory();
            UpdateApi updateApi = api.changes();
            this.adoption = new ObjectAdopter(updateApi, objectLabels, command);
            AutoscaledReplicas autoscaled = new AutoscaledReplicas(api, updateApi, command, this::noted);
            ObjectReplacer replacing = new ObjectReplacer(api, updateApi, objectLabels, this::noted, this::mayExist);
            this.preparation =
                    new UpdatePreparation(api, updateApi, objectLabels, exclusive, replacing, autoscaled, command);
            this.writer = new ObjectWriter(api, adoption, preparation, found, kept);
        }

        /** Returns the application's inventory as stored now. */
        AppInventory inventory() {
            return inventory;
        }

        /** Returns the resulting fingerprint of each object. */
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
         * Applies all objects of the command. If an obstacle blocks any object, no object is applied.
         *
         * @return the obstacle; empty = every object is applied
         */
        Optional<CommandOutcome> apply() throws ApiFailure {
            Map<ObjectRef, Optional<JsonNode>> live = readObjects();
            leaveShared(live);
            new OperatorHandover(api, objectLabels, command).take(live);
            foundNothing = live.values().stream().allMatch(Optional::isEmpty);
            Optional<CommandOutcome> held =
                    obstacles.first(command, inventory, live).or(() -> fenceObstacle(live));
            if (held.isEmpty()) {
                adoption.prepare(live);
                preparation.prepare(live, newJobsAndClaims(live));
                if (foundNothing) {
                    createIndependent(live);
                }
            }
            for (JsonNode object : command.objects()) {
                Optional<JsonNode> there = live.get(ObjectRef.of(object));
                if (held.isPresent()) {
                    return held;
                }
                if (there != null) {
                    held = apply(object, there);
                    recordJob(object);
                }
            }
            return held;
        }

        /** Creates the {@link IndependentObjects} together, and removes them from the objects that remain to be applied. */
        private void createIndependent(Map<ObjectRef, Optional<JsonNode>> live) throws ApiFailure {
            List<ObjectNode> marked = IndependentObjects.toCreate(command.objects(), live).stream()
                    .map(object -> objectLabels.mark(object, command.component(), command.stamp()))
                    .toList();
            for (JsonNode stored : api.applyAll(marked)) {
                left.put(ObjectRef.of(stored), ObjectFingerprint.of(stored));
                live.remove(ObjectRef.of(stored));
            }
        }

        /** Returns whether none of the objects existed when the attempt began. */
        boolean foundNothing() {
            return foundNothing;
        }

        /**
         * Removes from {@code live} the shared objects, such as ConfigMaps, that this command need not write. An object
         * is skipped if another component has written it with a command that is at least as new, or if the cluster's
         * administrators provide an object of that name.
         */
        private void leaveShared(Map<ObjectRef, Optional<JsonNode>> live) throws ApiFailure {
            for (ObjectRef ref : List.copyOf(live.keySet())) {
                JsonNode there = live.getOrDefault(ref, Optional.empty()).orElse(null);
                if (there != null
                        && ObjectHandover.isShareable(ref)
                        && (isWrittenByAnother(there) || isProvided(ref, there))) {
                    live.remove(ref);
                }
            }
        }

        private boolean isWrittenByAnother(JsonNode live) {
            return objectLabels.isOfAComponent(live, command.component().application())
                    && ObjectHandover.isOfAnother(live, command.component(), inventory)
                    && !objectLabels.stampOf(live).isBelow(command.stamp());
        }

        private boolean isProvided(ObjectRef ref, JsonNode live) throws ApiFailure {
            return command.shared().stream().map(ObjectRef::of).anyMatch(ref::equals)
                    && obstacles
                            .first(command, inventory, Map.of(ref, Optional.of(live)))
                            .filter(obstacle -> obstacle.phase() == CommandOutcome.Phase.Blocked)
                            .isPresent();
        }

        /** Returns the Jobs and claims that this command creates, or creates again. */
        private List<JsonNode> newJobsAndClaims(Map<ObjectRef, Optional<JsonNode>> live) {
            List<JsonNode> created = new ArrayList<>();
            for (JsonNode object : command.objects()) {
                ObjectRef ref = ObjectRef.of(object);
                Optional<JsonNode> there = live.getOrDefault(ref, Optional.empty());
                if (JobRunPolicy.isJob(ref)
                        ? !JobRunPolicy.hasAlreadyRun(object, command, entry()) && !isStartedJob(object, there)
                        : VolumeClaimManager.isClaim(ref) && there.isEmpty()) {
                    created.add(object);
                }
            }
            return created;
        }

        /**
         * Returns the reason why existing workloads of an exclusive component must not be touched now; empty = they may
         * be.
         */
        private Optional<CommandOutcome> fenceObstacle(Map<ObjectRef, Optional<JsonNode>> live) {
            return live.entrySet().stream()
                    .filter(each ->
                            each.getValue().filter(FenceMark::isExclusive).isPresent())
                    .flatMap(each -> exclusive.obstacle(command, inventory, each.getKey(), each.getValue()).stream())
                    .findFirst();
        }

        private void mayExist(ObjectRef ref) throws ApiFailure {
            ComponentEntry entry = entry();
            if (entry != null) {
                List<ObjectRef> objects = new ArrayList<>(entry.objects());
                objects.add(ref);
                inventory = inventoryWriter.write(command.component(), inventory, entry.withObjects(objects));
            }
        }

        /**
         * Reads all objects before the first one is changed. If an earlier attempt began to apply this command, objects
         * whose kind is no longer served are left out, so that they do not make the other objects fail. Services that a
         * link has replaced with a stand-in are left out, too.
         */
        private Map<ObjectRef, Optional<JsonNode>> readObjects() throws ApiFailure {
            Map<ObjectRef, Optional<JsonNode>> live = new LinkedHashMap<>();
            ApiFailure notServed = null;
            for (ObjectRef ref : Reconciler.refs(command)) {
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
         * Returns whether an earlier attempt has begun to apply this command. That is the case if a live object has the
         * command's stamp, or if the inventory records a Job of the command's generation. The cluster must have served
         * all of the command's kinds at that time, because nothing is applied otherwise.
         */
        private boolean wasApplied(Collection<Optional<JsonNode>> live) {
            ComponentEntry entry = entry();
            return live.stream().flatMap(Optional::stream).anyMatch(there -> objectLabels.isAt(there, command.stamp()))
                    || (entry != null
                            && entry.jobs().values().stream()
                                    .anyMatch(job -> job.generation() == command.generation()));
        }

        /**
         * Records a Job in the inventory as soon as the Job is created. Applying a later object of the command may keep
         * failing, and the Job may finish and be deleted in the meantime.
         */
        private void recordJob(JsonNode object) throws ApiFailure {
            ObjectRef ref = ObjectRef.of(object);
            ComponentEntry entry = entry();
            if (entry != null && JobRunPolicy.isJob(ref) && left.containsKey(ref)) {
                Map<String, CreatedJob> jobs = new TreeMap<>(entry.jobs());
                jobs.put(ref.name(), JobRunPolicy.made(command, object, entry));
                inventory = inventoryWriter.write(command.component(), inventory, entry.withJobs(jobs));
            }
        }

        private Optional<ComponentEntry> noted() {
            return Optional.ofNullable(entry());
        }

        private @Nullable ComponentEntry entry() {
            return inventory.components().get(command.component().component());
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
            Optional<CommandOutcome> obstacle = obstacles.first(command, inventory, Map.of(ref, now));
            return obstacle.isPresent() ? obstacle : applyOn(now, object);
        }

        private Optional<CommandOutcome> applyOn(Optional<JsonNode> live, JsonNode object) throws ApiFailure {
            ObjectRef ref = ObjectRef.of(object);
            ObjectNode marked = objectLabels.mark(object, command.component(), command.stamp());
            boolean hadItsRun = JobRunPolicy.hasAlreadyRun(object, command, entry()) || isStartedJob(object, live);
            if (live.isEmpty() && hadItsRun) {
                return Optional.empty();
            }
            live.ifPresent(there -> expect(marked, there));
            new OwnServiceAliases(api, objectLabels, linked, command).pin(marked, live);
            if (live.isPresent() && command.heard() == null) {
                InheritedPodTemplate.keep(marked, live.get(), api.changes());
            }
            if (FenceMark.isExclusive(object)) {
                Optional<CommandOutcome> held = exclusive.obstacle(command, inventory, ref, live);
                if (held.isPresent()) {
                    return held;
                }
                if (live.isEmpty()) {
                    exclusive.prepare(marked);
                }
            }
            boolean again = live.isPresent()
                    && objectLabels.isAt(live.get(), command.stamp())
                    && !FenceMark.isPrepared(live.get());
            if (again) {
                left.put(
                        ref,
                        ObjectFingerprint.of(writer.applySameStamp(
                                new JobApplier(api, marked, live.get(), hadItsRun), marked, live.get())));
                return Optional.empty();
            }
            JsonNode there = live.orElse(null);
            JsonNode stored = writer.applyNewStamp(new JobApplier(api, marked, there, hadItsRun), marked, there);
            left.put(ref, ObjectFingerprint.of(there == null ? preparation.begin(marked, stored) : stored));
            return Optional.empty();
        }

        /**
         * Makes the live object's version a precondition of the apply. Also keeps QONNECT's labels off the pod template
         * of an adopted workload, unless the component is exclusive: pods of an exclusive component must have these
         * labels.
         */
        private void expect(ObjectNode marked, JsonNode live) {
            if (command.heard() == null) {
                AdoptedPodTemplate.keep(marked, live);
            }
            ObjectLabels.expect(marked, live);
        }

        /**
         * Returns whether the object is an existing Job that this wish created, even if the inventory does not say so.
         */
        private boolean isStartedJob(JsonNode object, Optional<JsonNode> live) {
            return JobRunPolicy.isJob(ObjectRef.of(object))
                    && live.filter(there -> JobRunPolicy.isOfThisWish(there, object)
                                    || objectLabels.isAt(there, command.stamp()))
                            .isPresent();
        }
    }
}
