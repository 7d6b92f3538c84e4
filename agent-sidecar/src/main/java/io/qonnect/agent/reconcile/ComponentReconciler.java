package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.data.DataCluster;
import io.qonnect.agent.data.PermitKeeper;
import io.qonnect.agent.data.kubernetes.KubeDataCluster;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.EntryDetails;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.MemberClusterApi.WriteResult;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.claims.ClaimRetention;
import io.qonnect.agent.reconcile.claims.ClaimTracker;
import io.qonnect.agent.reconcile.claims.ObjectDeleter;
import io.qonnect.agent.reconcile.claims.VolumeClaimManager;
import io.qonnect.agent.reconcile.command.ActionLog;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.command.InventoryEditor;
import io.qonnect.agent.reconcile.command.ReconcileContext;
import io.qonnect.agent.reconcile.exclusive.ExclusiveComponentWriteGuard;
import io.qonnect.agent.reconcile.fields.CommandChangeTracker;
import io.qonnect.agent.reconcile.fields.IgnoredFieldPreserver;
import io.qonnect.agent.reconcile.fields.NameMapping;
import io.qonnect.agent.reconcile.handover.ObjectOwnershipTransfer;
import io.qonnect.agent.reconcile.links.StandInServiceRegistry;
import io.qonnect.agent.reconcile.namespace.ApplicationNamespaceManager;
import io.qonnect.agent.reconcile.namespace.ApplicationNamespaceManager.NamespaceState;
import io.qonnect.agent.reconcile.prune.DroppedObjectInspector;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.ObjectNote;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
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
    private final ActionLog actions;
    private final ClaimRetention retention;
    private final Clock clock;
    private final String moverImage;
    private final NameMapping names;
    private final IgnoredFieldPreserver ignoredFields = new IgnoredFieldPreserver();
    private final CommandChangeTracker changes = new CommandChangeTracker();
    private final StandInServiceRegistry linked = new StandInServiceRegistry();

    /**
     * Creates a reconciler.
     *
     * @param claimRetention how long a claim with data is kept instead of being deleted; zero = not at all
     * @param moverImage the image of the Jobs that move data
     */
    public ComponentReconciler(
            MemberClusterApi api,
            OwnershipLabeler objectLabels,
            ExclusiveComponentWriteGuard permit,
            Clock clock,
            Duration claimRetention,
            String moverImage,
            NameMapping names) {
        this.names = names;
        this.api = api;
        this.clock = clock;
        this.moverImage = moverImage;
        this.actions = new ActionLog(clock);
        this.retention = new ClaimRetention(api, objectLabels, actions, clock, claimRetention);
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

    public String systemId() {
        return objectLabels.systemId();
    }

    public ActionLog actions() {
        return actions;
    }

    /** Returns a deleter for one step of work on the editor's component. */
    public ObjectDeleter deleter(InventoryEditor editor) {
        return new ObjectDeleter(api, retention, actions, editor);
    }

    /** Returns the data of a command's component, for one step of work. */
    public DataCluster dataOf(Command command) {
        return new KubeDataCluster(api, objectLabels, names.applyTo(command), names.image(moverImage), clock);
    }

    /** Returns a command with this cluster's names for classes and registries. */
    public Command withLocalNames(Command command) throws ApiFailure {
        return names.applyTo(command, api);
    }

    public ClaimRetention retention() {
        return retention;
    }

    /** Executes a command of a component that is Available, so that only objects in use outlast the command. */
    public CommandOutcome reconcile(Command command, AppInventory known) {
        return reconcile(command, known, ReconcileContext.alone(true));
    }

    /**
     * Executes a command. Executing the same command again changes nothing.
     *
     * @param known the application's inventory as last read or written
     */
    public CommandOutcome reconcile(Command command, AppInventory known, ReconcileContext context) {
        // read an unreadable inventory again: somebody may have repaired it, and there is no event for that
        CommandOutcome outcome = executeCommand(
                command,
                known.problem() == null ? known : stored(command.component().application(), known),
                context);
        if (outcome.phase() == Phase.Applied || outcome.phase() == Phase.ObjectsGone) {
            ignoredFields.forget(command.component());
            changes.recordDone(command);
        }
        return outcome;
    }

    private CommandOutcome executeCommand(Command command, AppInventory known, ReconcileContext context) {
        InventoryEditor editor = new InventoryEditor(api, command.component(), known);
        try {
            if (known.problem() != null) {
                return CommandOutcome.of(Phase.Blocked, known, "InventoryUnreadable", known.problem());
            }
            InventoryEntry before = known.components().get(command.component().component());
            if (before != null && command.stamp().isBelow(before.stamp())) {
                return CommandOutcome.of(
                        Phase.Stale,
                        known,
                        "StaleCommand",
                        "the command of decision " + command.stamp().text() + " came after decision "
                                + before.stamp().text() + " was acted on; it was dropped");
            }
            String namespace = command.component().application().namespace();
            NamespaceState namespaceState = command.action() == Command.Action.Run || fillsClaims(command)
                    ? namespaces.checkAccess(namespace)
                    : NamespaceState.Open;
            if (namespaceState == NamespaceState.Closed && !components.runs(command.component(), before)) {
                return CommandOutcome.of(
                        Phase.Blocked, known, "NamespaceNotAllowed", ApplicationNamespaceManager.closedText(namespace));
            }
            boolean namespaceMissing = namespaceState == NamespaceState.Missing;
            Map<ObjectRef, Optional<JsonNode>> read = new TreeMap<>();
            Command effective =
                    ObjectOwnershipTransfer.effective(LocalCommandAdjuster.withoutIdleMeshObjects(command, api), known);
            EntryDetails details = detailsAhead(effective, before);
            if (command.action() == Command.Action.Run) {
                retention.restore(effective);
                effective = LocalCommandAdjuster.complete(
                        ignoredFields.withLiveValues(withLocalNames(effective), api), before, api, objectLabels, read);
            }
            WriteResult written =
                    inventoryWriter.writeAhead(effective, known, before, namespaceMissing, read.keySet(), details);
            editor = new InventoryEditor(api, command.component(), written.inventory());
            read.putAll(written.read());
            ObjectDeleter deleter = deleter(editor);
            ComponentObjectRemover remover =
                    new ComponentObjectRemover(api, objectLabels, effective, editor, deleter, context);
            if (namespaceMissing && !(command.paused() && details.due().isEmpty())) {
                namespaces.create(command);
            }
            if (fillsClaims(command)) {
                // the task begins with the permit's record, and would fail if the quota refused its claims
                context.preparation().run();
            }
            Optional<String> refusal = details.data() ? updatePermit(command, editor) : Optional.empty();
            if (refusal.isPresent()) {
                String reason = command.action() == Command.Action.Run
                        ? ComponentReport.DATA_NOT_CURRENT
                        : ComponentReport.STOP_REFUSED;
                return CommandOutcome.of(Phase.Blocked, editor.inventory(), reason, refusal.get());
            }
            if (command.action() != Command.Action.Run) {
                return remover.stop();
            }
            boolean underRepair = command.paused()
                    && details.due().isEmpty()
                    && before != null
                    && before.generation() == command.generation();
            Optional<String> unlabelled = underRepair ? Optional.empty() : namespaces.label(command);
            if (unlabelled.isPresent()) {
                return CommandOutcome.of(Phase.Blocked, editor.inventory(), "NamespaceNotAllowed", unlabelled.get());
            }
            context.preparation().run();
            HookStage stage = command.hooks();
            if (stage != null) {
                return new HookRunner(api, objectLabels, components, effective, editor, deleter).run(stage);
            }
            return run(effective, components.attempt(effective, read, editor, deleter), editor, remover, context);
        } catch (ApiFailure | RuntimeException failure) {
            return failed(ApiFailure.of(failure), editor.inventory(), command);
        }
    }

    private static boolean fillsClaims(Command command) {
        DataTask task = command.data();
        return task != null && task.kind().fillsClaims();
    }

    /** Gives or withdraws the permit for the component's data, and returns why the command is refused. */
    private Optional<String> updatePermit(Command command, InventoryEditor editor) throws ApiFailure {
        PermitKeeper.Outcome outcome = new PermitKeeper(dataOf(command), command, clock.instant()).apply();
        editor.updateDetails(details -> details.withData(outcome.hasData()));
        return Optional.ofNullable(outcome.refusal());
    }

    /** Returns the details that are recorded with a command. */
    private EntryDetails detailsAhead(Command command, @Nullable InventoryEntry before) {
        EntryDetails known = before == null ? EntryDetails.NONE : before.details();
        EntryDetails details = known.withData(known.data() || command.data() != null);
        if (command.action() != Command.Action.Run) {
            // claims that are filled from a snapshot have not lost their data, even if their volumes are new
            return fillsClaims(command) ? details.ofClaims().withBoundClaims(Map.of()) : details.ofClaims();
        }
        InventoryEntry running = before != null && before.action() == Command.Action.Run ? before : null;
        boolean sameVersion = running != null && running.generation() == command.generation();
        return changes.record(command, running, details)
                .withEntriesSince(DroppedObjectInspector.entriesSince(command, details))
                .withHandedOver(sameVersion ? details.handedOver() : Set.of())
                .withNotes(ObjectNote.Kind.DataLost, ClaimTracker.notesOfLostClaims(command))
                .withProviders(command.providers())
                .withPaused(command.paused());
    }

    private CommandOutcome failed(ApiFailure failure, AppInventory current, Command command) {
        if (failure.getCause() != null) {
            LOG.error("a command failed with an unexpected error component={}", command.component(), failure);
        }
        namespaces.forget(command.component().application().namespace());
        AppInventory stored = failure.isConflict() ? stored(command.component().application(), current) : current;
        return new CommandOutcome(
                Phase.of(failure),
                stored,
                failure.reason(),
                text(failure),
                failure.waitMillis(),
                Map.of(),
                List.of(),
                List.of());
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

    private CommandOutcome run(
            Command command,
            ComponentApplier.Attempt attempt,
            InventoryEditor editor,
            ComponentObjectRemover remover,
            ReconcileContext context)
            throws ApiFailure {
        Optional<CommandOutcome> blockingOutcome = attempt.apply();
        if (blockingOutcome.isPresent()) {
            return blockingOutcome.get();
        }
        claims.passOnKeepMarks(command);
        // a command whose Jobs have all run has no pods to wait for
        remover.prune(context.available() || attempt.left().isEmpty());
        CommandOutcome applied =
                CommandOutcome.applied(editor.inventory(), attempt.left(), attempt.found(), attempt.kept());
        return command.adopt() && attempt.noObjectsExisted() && !attempt.left().isEmpty()
                ? applied.as(
                        Phase.Applied,
                        Command.NOTHING_ADOPTED,
                        "nothing was taken over, because none of its objects existed in this cluster; they were created")
                : applied;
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
        if (RemainingPodCheck.hasPods(api, component, current, entry)) {
            throw ApiFailure.stillTerminating("a pod of " + component);
        }
        return recordResults(component, current, entry, entry.gone(since, claims.remaining(component, entry)));
    }

    /**
     * Replaces a component's inventory entry {@code before} with {@code ended}, for example to store the result of a
     * Job. Writes nothing if the entry has changed in the meantime or the inventory is unreadable.
     */
    public AppInventory recordResults(
            ComponentKey component, AppInventory current, InventoryEntry before, InventoryEntry ended)
            throws ApiFailure {
        InventoryEditor editor = new InventoryEditor(api, component, current);
        if (current.problem() == null && before.equals(current.components().get(component.component()))) {
            editor.update(entry -> ended);
        }
        return editor.inventory();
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
