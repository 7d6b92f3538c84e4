package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.operators.OperatorManagedKind;
import io.qonnect.agent.operators.OperatorManagedKinds;
import io.qonnect.agent.reconcile.ApplicationNamespaceManager.NamespaceState;
import io.qonnect.agent.reconcile.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.MemberClusterApi.WriteResult;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.agent.reconcile.handover.ObjectOwnershipTransfer;
import io.qonnect.agent.reconcile.jobs.JobRunPolicy;
import io.qonnect.agent.reconcile.links.StandInServiceRegistry;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a component into the state that its command describes. The command and every object that it may create are
 * recorded in the {@link AppInventory} before the first object is touched, so that the agent can continue after a crash
 * at any point.
 */
public final class ComponentReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(ComponentReconciler.class);

    private final MemberClusterApi api;
    private final ApplicationNamespaceManager namespaces;
    private final InventoryWriter inventoryWriter;
    private final OwnershipLabeler objectLabels;
    private final VolumeClaimManager claims;
    private final ComponentApplier components;
    private final StandInServiceRegistry linked = new StandInServiceRegistry();

    /** Creates a reconciler that skips the heartbeat checks of {@link ExclusiveComponentWriteGuard}. */
    public ComponentReconciler(MemberClusterApi api, OwnershipLabeler objectLabels) {
        this(api, objectLabels, ExclusiveComponentWriteGuard.ALWAYS);
    }

    public ComponentReconciler(
            MemberClusterApi api, OwnershipLabeler objectLabels, ExclusiveComponentWriteGuard permit) {
        this.api = api;
        this.namespaces = new ApplicationNamespaceManager(api);
        this.inventoryWriter = new InventoryWriter(api);
        this.claims = new VolumeClaimManager(api, objectLabels);
        this.objectLabels = objectLabels;
        this.components = new ComponentApplier(api, objectLabels, permit, linked);
    }

    /** Returns the cluster's API, for requests that change no object of a command. */
    public MemberClusterApi api() {
        return api;
    }

    /**
     * Returns the Services that are currently managed by links to other clusters. Commands do not change these
     * Services.
     */
    public StandInServiceRegistry linkedServices() {
        return linked;
    }

    /** Executes a command and removes all objects that it does not list. */
    public CommandOutcome reconcile(Command command, AppInventory known) {
        return reconcile(command, known, true);
    }

    /**
     * Executes a command. Executing the same command again changes nothing.
     *
     * @param known the application's inventory as last read or written
     * @param pruneAll whether to remove all objects that the command no longer lists; if not, those that may still serve
     *     are kept, and stay in the inventory
     */
    public CommandOutcome reconcile(Command command, AppInventory known, boolean pruneAll) {
        return known.problem() == null
                ? executeCommand(command, known, pruneAll)
                // read the inventory again: somebody may have repaired it, and there is no event for that
                : executeCommand(command, stored(command.component().application(), known), pruneAll);
    }

    private CommandOutcome executeCommand(Command command, AppInventory known, boolean pruneAll) {
        AppInventory current = known;
        try {
            if (known.problem() != null) {
                return new CommandOutcome(Phase.Blocked, known, "InventoryUnreadable", known.problem());
            }
            InventoryEntry before = known.components().get(command.component().component());
            if (before != null && command.stamp().isBelow(before.stamp())) {
                return new CommandOutcome(
                        Phase.Stale,
                        known,
                        "StaleCommand",
                        "a command with stamp " + command.stamp().text() + " came after stamp "
                                + before.stamp().text() + " was acted on; it was dropped");
            }
            String namespace = command.component().application().namespace();
            NamespaceState namespaceState =
                    command.action() == Command.Action.Run ? namespaces.checkAccess(namespace) : NamespaceState.Open;
            if (namespaceState == NamespaceState.Closed && !components.runs(command.component(), before)) {
                return new CommandOutcome(
                        Phase.Blocked, known, "NamespaceNotAllowed", ApplicationNamespaceManager.closedText(namespace));
            }
            boolean namespaceMissing = namespaceState == NamespaceState.Missing;
            Map<ObjectRef, Optional<JsonNode>> read = new TreeMap<>();
            Command effective = ObjectOwnershipTransfer.effective(command, known);
            if (command.action() == Command.Action.Run) {
                effective = LocalCommandAdjuster.complete(effective, before, api, objectLabels, read);
            }
            WriteResult written = inventoryWriter.writeAhead(effective, known, before, namespaceMissing, read.keySet());
            current = written.inventory();
            read.putAll(written.read());
            return command.action() == Command.Action.Run
                    ? run(effective, new WriteResult(current, read), namespaceMissing, pruneAll)
                    : stop(command, current);
        } catch (ApiFailure | RuntimeException failure) {
            return failed(ApiFailure.of(failure), current, command);
        }
    }

    private CommandOutcome failed(ApiFailure failure, AppInventory current, Command command) {
        if (failure.getCause() != null) {
            LOG.error("a command failed with an unexpected error component={}", command.component(), failure);
        }
        namespaces.forget(command.component().application().namespace());
        AppInventory stored = failure.isConflict() ? stored(command.component().application(), current) : current;
        return new CommandOutcome(Phase.of(failure), stored, failure.reason(), text(failure), failure.waitMillis());
    }

    /**
     * Returns the failure's message, with a remedy if the agent lacks a right.
     */
    private static String text(ApiFailure failure) {
        String message = String.valueOf(failure.getMessage());
        return failure.lacksPermission()
                ? message
                        + ". Add the right to the ClusterRole qonnect-agent, as for the kinds that `qonnect rbac` lists"
                : message;
    }

    /**
     * Returns the stored inventory, which another agent of the same cluster may have changed. If it cannot be read,
     * returns the given one.
     */
    public AppInventory stored(AppKey application, AppInventory otherwise) {
        try {
            return api.inventory(application);
        } catch (ApiFailure unanswered) {
            return otherwise;
        }
    }

    /** Deletes a pod if it still exists and meets the condition. */
    public void deletePod(ObjectRef pod, Predicate<JsonNode> condition) throws ApiFailure {
        Optional<JsonNode> read = api.get(pod).filter(condition);
        if (read.isPresent()) {
            api.delete(pod, read.get());
        }
    }

    /** Returns whether the object is being deleted. */
    public static boolean isDeleted(JsonNode object) {
        return object.path("metadata").has("deletionTimestamp");
    }

    /** Returns the command's own and shared objects. */
    public static List<ObjectRef> refs(Command command) {
        return Stream.concat(command.objects().stream(), command.shared().stream())
                .map(ObjectRef::of)
                .distinct()
                .toList();
    }

    private CommandOutcome run(Command command, WriteResult written, boolean namespaceMissing, boolean pruneAll)
            throws ApiFailure {
        if (namespaceMissing) {
            namespaces.create(command.component().application().namespace());
        }
        ComponentApplier.Attempt attempt = components.attempt(command, written);
        try {
            Optional<CommandOutcome> blockingOutcome = attempt.apply();
            if (blockingOutcome.isPresent()) {
                return blockingOutcome.get();
            }
            // remove dropped objects at once if the component is exclusive (allowed in only one cluster at a time), or
            // if the command ran only Jobs and so has no pods to wait for
            boolean all = pruneAll || command.heard() != null || attempt.left().isEmpty();
            AppInventory pruned = prune(command, attempt.inventory(), all);
            CommandOutcome applied = CommandOutcome.applied(pruned, attempt.left(), attempt.found(), attempt.kept());
            return command.adopt()
                            && attempt.noObjectsExisted()
                            && !attempt.left().isEmpty()
                    ? applied.as(
                            Phase.Applied,
                            Command.NOTHING_ADOPTED,
                            "nothing was taken over, because none of its objects existed in this cluster; they were created")
                    : applied;
        } catch (ApiFailure | RuntimeException failure) {
            return failed(ApiFailure.of(failure), attempt.inventory(), command);
        }
    }

    /**
     * Removes the objects that an earlier command created and this one no longer lists, if they still belong to the
     * component.
     *
     * @param all whether to remove also objects that may still serve
     */
    private AppInventory prune(Command command, AppInventory current, boolean all) throws ApiFailure {
        InventoryEntry entry = current.components().get(command.component().component());
        if (entry == null) {
            return current;
        }
        List<ObjectRef> there = new ArrayList<>(refs(command));
        entry.objects().stream()
                .filter(ref -> command.keep().contains(ref.id()))
                .forEach(there::add);
        List<ObjectRef> going = new ArrayList<>();
        ObsoleteObjectFinder.of(command, entry)
                .forEach(ref -> (all || !ObsoleteObjectFinder.mayKeepServing(ref, entry) ? going : there).add(ref));
        ObjectRemover remover = new ObjectRemover(api, objectLabels, claims, command, current);
        remover.remove(going);
        Map<String, CreatedJob> jobs = new TreeMap<>(entry.jobs());
        jobs.keySet().removeIf(name -> !command.keep().contains("Job/" + name));
        jobs.putAll(JobRunPolicy.toInventory(command, entry));
        return inventoryWriter.write(
                command.component(),
                current,
                entry.withObjects(there).withJobs(jobs).givingUp(remover.givenUp()));
    }

    private CommandOutcome stop(Command command, AppInventory current) throws ApiFailure {
        InventoryEntry entry = current.components().get(command.component().component());
        if (entry == null) {
            return CommandOutcome.of(Phase.ObjectsGone, current);
        }
        ObjectRemover remover = new ObjectRemover(api, objectLabels, claims, command, current);
        List<ObjectRef> left = remover.removeAll(entry);
        // when a component is stopped for good, the inventory no longer tracks its remaining volume claims, which are
        // left to the cluster's administrators
        boolean last = command.forGood() || entry.orphaned();
        InventoryEntry rest = entry.givingUp(remover.givenUp()).withClaimed(last ? Set.of() : entry.claimed());
        return left.isEmpty()
                ? CommandOutcome.of(Phase.ObjectsGone, inventoryWriter.write(command.component(), current, rest))
                : new CommandOutcome(
                        Phase.Stopping,
                        current,
                        ApiFailure.TERMINATING,
                        ApiFailure.terminatingMessage(left.get(0).text()));
    }

    /**
     * Records that a stopped component is gone, and which volume claims it left behind. The component's entry stays in
     * the inventory, so that outdated commands are still rejected. The API server is first asked directly for remaining
     * pods, since the watch may have missed a pod and the component starts in another cluster as soon as it is reported
     * gone.
     */
    public AppInventory recordGone(ComponentKey component, AppInventory current, Instant since) throws ApiFailure {
        InventoryEntry entry = current.components().get(component.component());
        if (entry == null || entry.goneSince() != null) {
            return current;
        }
        if (hasPods(component, current) || hasOperatedPods(entry)) {
            throw ApiFailure.stillTerminating("a pod of " + component);
        }
        return inventoryWriter.write(component, current, entry.gone(since, claims.remaining(component, entry)));
    }

    private boolean hasOperatedPods(InventoryEntry entry) throws ApiFailure {
        for (ObjectRef ref : entry.orphaned() ? List.<ObjectRef>of() : entry.objects()) {
            Optional<OperatorManagedKind> kind = OperatorManagedKinds.of(ref);
            if (kind.isPresent()
                    && !api.list("v1", "Pod", ref.namespace(), kind.get().podLabel() + "=" + ref.name())
                            .isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a component has pods, not counting the pods of workloads that no longer belong to the component.
     */
    private boolean hasPods(ComponentKey component, AppInventory inventory) throws ApiFailure {
        if (!api.hasPods(component)) {
            return false;
        }
        AppKey application = component.application();
        List<JsonNode> pods = api.list("v1", "Pod", application.namespace(), OwnershipLabeler.selector(component));
        // an empty list means that a pod ended between the two requests; count the pod as present until the next
        // attempt confirms that it is gone
        return pods.isEmpty()
                || !pods.stream().allMatch(pod -> ObjectOwnershipTransfer.isGivenUp(pod, component, inventory));
    }

    /**
     * Replaces a component's inventory entry {@code before} with {@code ended}, for example to store the result of a
     * Job. Writes nothing if the entry has changed in the meantime or the inventory is unreadable.
     */
    public AppInventory recordResults(
            ComponentKey component, AppInventory current, InventoryEntry before, InventoryEntry ended)
            throws ApiFailure {
        return current.problem() == null && before.equals(current.components().get(component.component()))
                ? inventoryWriter.write(component, current, ended)
                : current;
    }

    /**
     * Removes the components that were gone before this time. The stored inventory is deleted with its last component.
     */
    public AppInventory forget(AppInventory current, Instant before) throws ApiFailure {
        AppInventory left = current.withoutGoneBefore(before);
        if (left.equals(current)) {
            return current;
        }
        if (!left.isEmpty()) {
            return api.write(left);
        }
        api.remove(current);
        return AppInventory.none(current.application());
    }

    /**
     * Removes the application's namespace if the agent created it for this application and none of the application's
     * components runs. The namespace must also contain only default objects, as other applications or people may use
     * it. The caller must ensure that nothing is applied to the namespace at the same time.
     *
     * @param forGood whether nothing will run in the namespace again. If false, the namespace is kept if administrators
     *     changed its pod security labels
     */
    public AppInventory removeNamespace(AppInventory current, boolean forGood) throws ApiFailure {
        return !current.namespaceCreated()
                        || current.runs()
                        || !namespaces.remove(current.application().namespace(), forGood)
                ? current
                : api.write(new AppInventory(
                        current.application(), current.resourceVersion(), false, current.components(), null));
    }
}
