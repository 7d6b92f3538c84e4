package io.qonnect.agent.loop;

import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.command.ReconcileContext;
import io.qonnect.agent.reconcile.handover.HandoverPartners;
import io.qonnect.demand.nodes.NodeView;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ExpiringClaim;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Passes each event to the controllers that it concerns: commands from Kafka, changes that the watches see, and the
 * results of workers. All of them run in the event loop's thread; only workers call the API server.
 */
public final class AgentLoop {

    private final LoopContext loop;
    private final CommandScheduler commands;
    private final ComponentMonitor monitor;
    private final NodeReporter nodes;
    private final NamespaceLocks namespaceLocks = new NamespaceLocks();
    private final NamespaceCleanup namespaces;
    private final DriftCorrector drift;
    private final ObsoleteObjectPruner droppedObjects;
    private final InventoryCleanup inventoryCleanup;
    private final JobResultRecorder jobResults;
    private final ComponentInspector inspector;
    private final ObjectSurveyor surveyor;
    private final RetainedClaimCleanup retainedClaims;
    private final ApplicationHandoverCoordinator handovers;
    private final TenantQuotaController quotas;
    private final DataTaskController data;
    private ApplicationReconcileListener listener = application -> {};

    /**
     * Creates the event loop.
     *
     * @param namespaceStays how long an empty namespace is kept after its components moved away, as they may come back
     */
    public AgentLoop(
            ComponentReconciler reconciler,
            AgentTaskExecutor taskExecutor,
            ReportSink reports,
            Clock clock,
            Duration namespaceStays) {
        this.loop = new LoopContext(
                reconciler,
                taskExecutor,
                clock,
                new ObservedCluster(clock),
                new InventoryCache(reconciler, taskExecutor),
                new TreeMap<>(),
                this::reportIfChanged);
        this.commands = new CommandScheduler(loop, namespaceLocks, new CommandEvents());
        this.nodes = new NodeReporter(loop.observed(), taskExecutor, reports, clock);
        this.namespaces = new NamespaceCleanup(loop, namespaceLocks, namespaceStays);
        this.jobResults = new JobResultRecorder(loop);
        this.drift = new DriftCorrector(loop, commands::runIfIdle);
        this.inspector = new ComponentInspector(loop, drift, jobResults, commands::runIfIdle);
        this.droppedObjects = new ObsoleteObjectPruner(loop, drift, commands::runIfIdle);
        this.surveyor = new ObjectSurveyor(loop, commands::run);
        this.handovers = new ApplicationHandoverCoordinator(loop, commands::runAgain);
        this.quotas = new TenantQuotaController(loop, nodes::count);
        this.data = new DataTaskController(loop, commands::runIfIdle);
        this.retainedClaims = new RetainedClaimCleanup(loop, reconciler.retention(), commands::run, key -> {
            reportIfChanged(key);
            namespaces.left(key.application().namespace(), true);
        });
        ComponentReporter reporter =
                new ComponentReporter(taskExecutor, clock, reports, nodes, loop::recheck, inspector::details);
        this.monitor = new ComponentMonitor(loop, commands, inspector, reporter, data, quotas, droppedObjects);
        this.inventoryCleanup = new InventoryCleanup(loop, monitor::forget);
    }

    private void reportIfChanged(ComponentKey key) {
        monitor.reportIfChanged(key);
    }

    /** Loads the inventories stored in the cluster. Called once at the start, before the first command. */
    public void remember(List<AppInventory> stored) {
        loop.inventories().load(stored);
        for (AppInventory inventory : stored) {
            jobResults.remember(inventory);
            inventory
                    .components()
                    .keySet()
                    .forEach(c -> loop.state(new ComponentKey(inventory.application(), c)).inherited = true);
        }
    }

    public void listen(ApplicationReconcileListener listener) {
        this.listener = listener;
    }

    /** Returns the locks that must be held to write to a namespace or to remove a namespace. */
    public NamespaceLocks namespaceLocks() {
        return namespaceLocks;
    }

    /** Returns whether anything of an application runs here, or is still being removed. */
    public boolean runs(AppKey application) {
        return loop.inventories().of(application).runs();
    }

    /**
     * Executes the Run commands of an application's components again. For example, when links stop routing a Service to
     * another cluster, the command restores the component's own version of that Service.
     */
    public void runAgain(AppKey application) {
        commands.runAgain(application);
    }

    public HandoverPartners handoverPartners(AppKey application) {
        return handovers.partnersOf(application);
    }

    public TenantQuotaController quotas() {
        return quotas;
    }

    public ObservedCluster watched() {
        return loop.observed();
    }

    /**
     * Starts reporting and cleaning up, once every watch has received its initial list. Only from then on can the agent
     * conclude that an object it has not seen does not exist.
     */
    public void onListed() {
        monitor.begin();
        nodes.onListed();
        loop.inventories().all().stream()
                .map(inventory -> inventory.application().namespace())
                .distinct()
                .forEach(namespace -> namespaces.left(namespace, false));
        inventoryCleanup.begin();
        retainedClaims.begin();
    }

    /** Called when a kind that is watched on demand was listed for the first time. */
    public void onKindListed() {
        monitor.onKindListed();
    }

    /** Called when the API server serves a new kind. */
    public void onKindFound() {
        commands.retryUnservedKinds();
    }

    /** Schedules a command for execution. A command older than the newest known one is only reported as stale. */
    public void onCommand(Command command) {
        Command newest = loop.state(command.component()).command;
        if (newest != null && command.stamp().isBelow(newest.stamp())) {
            monitor.reportStale(command, newest.stamp());
        } else {
            commands.accept(command);
        }
    }

    /** Called with the owner of each Kubernetes object that has changed. */
    public void onChanged(ObjectOwner owner) {
        monitor.onChanged(owner);
    }

    /** Passes the retained claims to a receiver, now and whenever they change. */
    public void reportExpiringClaims(Consumer<List<ExpiringClaim>> receiver) {
        retainedClaims.reportTo(receiver);
    }

    /** Records whether a claim of the cluster exists and has an owner other than a pod. */
    public void claimOwned(ObjectRef claim, boolean owned) {
        surveyor.claimOwned(claim, owned);
    }

    /** Looks for the claims of operators, after a pod with claims was created or scheduled. */
    public void claimMounted(ObjectOwner owner) {
        surveyor.claimMounted(owner);
    }

    /** Checks an added or modified object for changes by others, and schedules their correction. */
    public void onObserved(ObjectRef ref, ObjectFingerprint fingerprint) {
        drift.onObserved(ref, fingerprint);
        surveyor.objectChanged(ref);
    }

    /**
     * Records that an object of an application was deleted.
     *
     * @param version resource version of the deletion; {@link Long#MAX_VALUE} = the object is missing in a new list
     */
    public void onDeleted(ObjectRef ref, long version) {
        drift.onDeleted(ref, version);
    }

    /** Records the latency to the users of the cluster in milliseconds; empty = unknown. */
    public void onLatency(OptionalDouble millis) {
        nodes.onLatency(millis);
    }

    public void onNode(NodeView seen) {
        nodes.onSeen(seen);
        quotas.onNodesChanged();
    }

    public void onNodeGone(String name) {
        nodes.onGone(name);
        quotas.onNodesChanged();
    }

    /** Schedules a check of the resources requested on a node, after one of its pods has changed. */
    public void onNodeChanged(String name) {
        nodes.onChanged(name);
    }

    private final class CommandEvents implements CommandScheduler.Listener {
        @Override
        public void onStarted(Command command) {
            drift.onApplyStarted(command);
        }

        @Override
        public ReconcileContext contextOf(Command command, ComponentState state) {
            ComponentKey key = command.component();
            return new ReconcileContext(
                    command.equals(state.command) && state.pruneState.isAvailable(),
                    droppedObjects.wantedElsewhere(key, loop.inventories().entry(key)),
                    handovers.promisedBy(key.application()),
                    quotas.raising(key.application().namespace()));
        }

        @Override
        public void onOutcome(Command command, CommandOutcome outcome) {
            ComponentKey key = command.component();
            listener.onReconciled(key.application());
            if (outcome.phase() == Phase.Applied || outcome.phase() == Phase.ObjectsGone) {
                drift.applied(command, outcome);
            }
            if (!command.takeOver().isEmpty()) {
                jobResults.remember(outcome.inventory());
            }
            if (outcome.phase() == Phase.ObjectsGone && !inspector.isGone(key, outcome)) {
                loop.tasks().later(CommandPhaseTimer.DELETION_MILLIS, () -> reportIfChanged(key));
            }
        }

        @Override
        public void afterAttempt(Command command, CommandOutcome outcome) {
            data.step(command.component());
            reportIfChanged(command.component());
            handovers.refreshGivers(command);
            retainedClaims.update();
            if (outcome.phase() == Phase.Applied) {
                surveyor.survey(command.component());
            }
        }

        @Override
        public void onGone(ComponentKey key, ComponentState state) {
            InventoryEntry entry = loop.inventories().entry(key);
            data.step(key);
            reportIfChanged(key);
            listener.onReconciled(key.application());
            namespaces.left(key.application().namespace(), state.command != null && state.command.permanent());
            if (entry != null && !entry.givenUp().isEmpty()) {
                // another component takes over the objects that it shared with the removed one
                runAgain(key.application());
            }
        }
    }
}
