package io.qonnect.agent.loop;

import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.observe.BatchJobFinder;
import io.qonnect.agent.observe.NodeView;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.command.ReconcileContext;
import io.qonnect.agent.reconcile.handover.HandoverPartners;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.KeyRanges;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyDetails;
import io.qonnect.kb.report.ExpiringClaim;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides, in a single thread, which command is executed next and what is reported. Workers call the API server and
 * hand their results back to this thread. Only one worker at a time works for an application, as its components share
 * an inventory.
 */
public final class AgentLoop {
    private static final Logger LOG = LoggerFactory.getLogger(AgentLoop.class);
    /** Longest time for which a restarted agent delays the first report of a component until its kinds are listed. */
    private static final long LISTING_MILLIS = 10_000;

    private final ComponentReconciler reconciler;
    private final AgentTaskExecutor taskExecutor;
    private final Clock clock;
    private final ObservedCluster observed;
    private final NodeReporter nodes;
    private final NamespaceLocks namespaceLocks = new NamespaceLocks();
    private final NamespaceCleanup namespaces;
    private final DriftCorrector drift;
    private final ObsoleteObjectPruner droppedObjects;
    private final InventoryCleanup inventoryCleanup;
    private final ComponentReporter reporter;
    private final JobResultRecorder jobResults;
    private final ComponentInspector inspector;
    private final ObjectSurveyor surveyor;
    private final RetainedClaimCleanup retainedClaims;
    private final ApplicationHandoverCoordinator handovers;
    private final TenantQuotaController quotas;
    private final DataTaskController data;
    private final NavigableMap<AppKey, AppInventory> inventories = new TreeMap<>();
    private final NavigableMap<ComponentKey, ComponentState> components = new TreeMap<>();
    private ApplicationReconcileListener listener = application -> {};
    private boolean listed;
    private boolean listingOverdue;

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
        this.reconciler = reconciler;
        this.taskExecutor = taskExecutor;
        this.clock = clock;
        this.observed = new ObservedCluster(clock);
        this.nodes = new NodeReporter(observed, taskExecutor, reports, clock);
        this.namespaces = new NamespaceCleanup(reconciler, taskExecutor, namespaceLocks, inventories, namespaceStays);
        this.inventoryCleanup = new InventoryCleanup(reconciler, taskExecutor, clock, inventories, this::onForgotten);
        this.reporter =
                new ComponentReporter(taskExecutor, clock, reports, nodes, this::reportIfChanged, this::details);
        this.jobResults = new JobResultRecorder(reconciler, taskExecutor, observed, inventories);
        this.drift = new DriftCorrector(observed, taskExecutor, clock, this::correctDrift, this::reportIfChanged);
        this.inspector = new ComponentInspector(
                observed,
                clock,
                drift,
                jobResults,
                new BlockingPodRemover(reconciler, taskExecutor, observed, clock, this::reportIfChanged),
                new ScaleToZeroController(
                        reconciler, taskExecutor, clock, observed, inventories, this::reportIfChanged),
                new BuildAndCrashInspector(
                        reconciler.api(), taskExecutor, observed, this::reportIfChanged, this::correctDrift),
                new ObjectNoteFilter(taskExecutor, clock, this::reportIfChanged));
        this.droppedObjects = new ObsoleteObjectPruner(
                taskExecutor, clock, observed, drift, this::reportIfChanged, this::correctDrift);
        this.surveyor = new ObjectSurveyor(
                reconciler,
                taskExecutor,
                inventories,
                components,
                this::reportIfChanged,
                key -> startWork(key, state(key)));
        this.handovers =
                new ApplicationHandoverCoordinator(reconciler, taskExecutor, inventories, components, this::runAgain);
        this.quotas = new TenantQuotaController(
                reconciler,
                taskExecutor,
                clock,
                observed,
                nodes::count,
                inventories,
                components,
                this::reportIfChanged);
        this.data = new DataTaskController(
                reconciler, taskExecutor, clock, inventories, components, this::reportIfChanged, this::correctDrift);
        this.retainedClaims = new RetainedClaimCleanup(
                reconciler.retention(), taskExecutor, clock, components, key -> startWork(key, state(key)), key -> {
                    reportIfChanged(key);
                    namespaces.left(key.application().namespace(), true);
                });
    }

    /** Loads the inventories stored in the cluster. Called once at the start, before the first command. */
    public void remember(List<AppInventory> stored) {
        for (AppInventory inventory : stored) {
            inventories.put(inventory.application(), inventory);
            jobResults.remember(inventory);
            inventory
                    .components()
                    .keySet()
                    .forEach(c -> state(new ComponentKey(inventory.application(), c)).inherited = true);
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
        return inventory(application).runs();
    }

    /**
     * Executes the Run commands of an application's components again. For example, when links stop routing a Service to
     * another cluster, the command restores the component's own version of that Service.
     */
    public void runAgain(AppKey application) {
        KeyRanges.componentsOf(application, components).forEach((key, state) -> {
            if (state.command != null && state.command.action() == Command.Action.Run) {
                startWork(key, state);
            }
        });
    }

    public HandoverPartners handoverPartners(AppKey application) {
        return handovers.partnersOf(application);
    }

    public TenantQuotaController quotas() {
        return quotas;
    }

    public ObservedCluster watched() {
        return observed;
    }

    /**
     * Starts reporting and cleaning up, once every watch has received its initial list. Only from then on can the agent
     * conclude that an object it has not seen does not exist.
     */
    public void onListed() {
        listed = true;
        List.copyOf(components.keySet()).forEach(data::step);
        components.keySet().forEach(this::reportIfChanged);
        nodes.onListed();
        Set<String> known = new TreeSet<>();
        inventories.keySet().forEach(application -> known.add(application.namespace()));
        known.forEach(namespace -> namespaces.left(namespace, false));
        inventoryCleanup.begin();
        retainedClaims.begin();
        if (components.values().stream().anyMatch(state -> state.inherited)) {
            taskExecutor.later(LISTING_MILLIS, () -> {
                listingOverdue = true;
                onKindListed();
            });
        }
    }

    /** Reports the components that have waited for the first list of a kind. */
    public void onKindListed() {
        components.entrySet().stream()
                .filter(each -> each.getValue().inherited)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::reportIfChanged);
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

    /**
     * Schedules a command for execution by a worker. A command older than the newest known one is not executed, only
     * reported as stale.
     */
    public void onCommand(Command command) {
        ComponentState state = state(command.component());
        Command newest = state.command;
        if (newest != null && command.stamp().isBelow(newest.stamp())) {
            reportStale(command, newest.stamp());
            return;
        }
        if (newest == null || command.stamp().isAbove(newest.stamp())) {
            state.phaseTimeout = new CommandPhaseTimer();
            state.scaleState = new ScaleToZeroController.ScaleToZeroState();
            state.pruneState = new ObsoleteObjectPruner.PruneState();
            reconciler.actions().dropOld(command.component());
        }
        state.command = command;
        state.attempts = 0;
        startWork(command.component(), state);
    }

    private void reportStale(Command stale, Stamp newest) {
        LOG.warn(
                "stale command dropped component={} stamp={} newest={}",
                stale.component(),
                stale.stamp().text(),
                newest.text());
        ComponentState state = state(stale.component());
        ComponentReport last = state.reported;
        if (last != null) {
            reporter.report(state, ComponentReportFactory.stale(last, stale, newest));
        }
    }

    private ComponentState state(ComponentKey key) {
        return components.computeIfAbsent(key, k -> new ComponentState());
    }

    private AppInventory inventory(AppKey application) {
        return inventories.getOrDefault(application, AppInventory.none(application));
    }

    private void startWork(ComponentKey key, ComponentState state) {
        Command command = state.command;
        if (command == null || command.action() == Command.Action.UNKNOWN) {
            return;
        }
        if (state.working) {
            state.rerunRequested = true;
            return;
        }
        state.working = true;
        state.rerunRequested = false;
        state.workRound++;
        drift.onApplyStarted(command);

        taskExecutor.work(key.application(), () -> {
            CommandOutcome outcome = reconcile(command, state);
            taskExecutor.runInLoop(() -> onReconciled(key, command, outcome));
        });
    }

    /** Executes a command. Called by a worker. */
    private CommandOutcome reconcile(Command command, ComponentState state) {
        AppKey application = command.component().application();
        AppInventory known = taskExecutor.read(() -> inventory(application));
        ReconcileContext context = taskExecutor.read(() -> new ReconcileContext(
                command.equals(state.command) && state.pruneState.isAvailable(),
                droppedObjects.wantedElsewhere(
                        command.component(),
                        known.components().get(command.component().component())),
                handovers.promisedBy(application),
                quotas.raising(application.namespace())));
        Lock shared = namespaceLocks.shared(application.namespace());
        shared.lock();
        try {
            return reconciler.reconcile(command, known, context);
        } finally {
            shared.unlock();
        }
    }

    private void onReconciled(ComponentKey key, Command command, CommandOutcome result) {
        ComponentState state = state(key);
        CommandOutcome outcome = state.phaseTimeout.evaluate(result, clock.millis());
        inventories.put(key.application(), outcome.inventory());
        state.working = false;
        CommandOutcome last = state.outcome;
        state.outcome = outcome;
        state.tried = command;
        listener.onReconciled(key.application());
        boolean shouldRetry = outcome.phase() == Phase.Retry || outcome.phase() == Phase.Waiting;
        if (shouldRetry && (last == null || !Objects.equals(last.message(), outcome.message()))) {
            LOG.info(
                    "the command will be retried component={} stamp={} why={}",
                    key,
                    command.stamp().text(),
                    outcome.message());
        }
        if (outcome.phase() == Phase.Applied || outcome.phase() == Phase.ObjectsGone) {
            drift.applied(command, outcome);
        }
        if (!command.takeOver().isEmpty()) {
            jobResults.remember(outcome.inventory());
        }
        if (outcome.phase() == Phase.ObjectsGone && !inspector.isGone(key, outcome)) {
            taskExecutor.later(CommandPhaseTimer.DELETION_MILLIS, () -> reportIfChanged(key));
        }
        if (state.rerunRequested
                || (state.command != null && state.command.stamp().isAbove(command.stamp()))) {
            startWork(key, state);
        } else {
            retryLater(key, state, last, outcome);
        }
        data.step(key);
        reportIfChanged(key);
        handovers.refreshGivers(command);
        retainedClaims.update();
        if (outcome.phase() == Phase.Applied) {
            surveyor.survey(key);
        }
    }

    private void retryLater(
            ComponentKey key, ComponentState state, @Nullable CommandOutcome last, CommandOutcome outcome) {
        if (outcome.backoffPhase() == Phase.Denied && (last == null || last.backoffPhase() != Phase.Denied)) {
            state.attempts = 0;
        }
        long round = state.workRound;
        CommandRetryPolicy.after(outcome.backoffPhase(), state.attempts++)
                .ifPresent(
                        millis -> taskExecutor.later(Math.max(millis, outcome.waitMillis()), () -> retry(key, round)));
    }

    private void retry(ComponentKey key, long round) {
        ComponentState state = state(key);
        if (round == state.workRound) {
            startWork(key, state);
        }
    }

    /**
     * Retries at once the components that failed because their kind was not served. Called when the API server serves a
     * new kind.
     */
    public void onKindFound() {
        components.forEach((key, state) -> {
            if (state.outcome != null && ApiFailure.NOT_SERVED.equals(state.outcome.reason())) {
                retry(key, state.workRound);
            }
        });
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

    private void correctDrift(ComponentKey key) {
        ComponentState state = state(key);
        if (!state.working) {
            startWork(key, state);
        }
    }

    /** Re-evaluates the component that owns a changed Kubernetes object, and reports its state if that has changed. */
    public void onChanged(ObjectOwner owner) {
        if (!listed || owner.isNobody()) {
            return;
        }
        if (owner.application().isEmpty() || owner.component().isEmpty()) {
            // the labels of cross-cluster link objects and of operator-created pods name no component, so check every
            // component that could own the object
            List.copyOf(KeyRanges.componentsIn(owner.namespace(), components).keySet()).stream()
                    .filter(key -> mayOwn(key, owner))
                    .forEach(this::reportIfChanged);
            return;
        }
        try {
            reportIfChanged(new ComponentKey(new AppKey(owner.namespace(), owner.application()), owner.component()));
        } catch (IllegalArgumentException foreign) {
            LOG.debug("labels name no valid component owner={}", owner);
        }
    }

    private boolean mayOwn(ComponentKey key, ObjectOwner owner) {
        if (!owner.application().isEmpty()) {
            return key.application().name().equals(owner.application());
        }
        InventoryEntry entry = inventory(key.application()).components().get(key.component());
        return entry != null && OperatorManagedKinds.podOwners(entry.objects()).contains(owner);
    }

    /** Reports the state of a component, if the state has changed. */
    private void reportIfChanged(ComponentKey key) {
        ComponentState state = components.get(key);
        if (!listed || state == null || (state.inherited && data.isUnknown(key))) {
            return;
        }
        quotas.onChanged(key.application().namespace());
        InventoryEntry entry = inventory(key.application()).components().get(key.component());
        if (entry != null && inspector.isNewlyRemoved(key, state, entry)) {
            recordGone(key, state); // the component is reported once the inventory records it as gone
            return;
        }
        if (state.inherited
                && entry != null
                && entry.action() == Command.Action.Run
                && !listingOverdue
                && !observed.areListed(entry.objects())) {
            // the previous agent's report stays in force; this one would show objects as missing that are only not
            // listed yet
            return;
        }
        Instant inspectedAt = clock.instant();
        ComponentReport seen = inspector.inspect(key, state, entry);
        state.inherited = false;
        state.hasUnknownSecrets =
                state.command == null && inventory(key.application()).hasSecrets();
        if (seen != null && entry != null && ComponentReporter.isAwaitingStability(seen)) {
            reporter.checkAt(key, state, inspector.nextStabilityEnd(key, entry, inspectedAt));
        }
        if (seen != null && entry != null && BatchJobFinder.isSettling(observed, entry)) {
            reporter.checkLater(key, state);
        }
        if (seen != null) {
            reporter.report(
                    state,
                    data.complete(seen)
                            .withActions(reconciler.actions().of(key))
                            .withQuota(quotas.enforcementIn(key.application().namespace())));
            droppedObjects.seen(state, entry, seen);
        }
    }

    private CopyDetails details(ComponentKey key, UnaryOperator<String> redactor) {
        return inspector.details(key, inventory(key.application()).components().get(key.component()), redactor);
    }

    private void recordGone(ComponentKey key, ComponentState state) {
        if (state.working) {
            return;
        }
        state.working = true;
        taskExecutor.work(key.application(), () -> {
            AppInventory before = taskExecutor.read(() -> inventory(key.application()));
            try {
                AppInventory after = reconciler.recordGone(key, before, clock.instant());
                taskExecutor.runInLoop(() -> onGoneRecorded(key, after));
            } catch (ApiFailure | RuntimeException result) {
                ApiFailure failure = ApiFailure.of(result);
                LOG.info(
                        "the cleanup after a stopped component will be retried component={} why={}",
                        key,
                        failure.getMessage(),
                        failure.getCause());
                AppInventory stored = failure.isConflict() ? reconciler.stored(key.application(), before) : before;
                taskExecutor.runInLoop(() -> onRecordGoneFailed(key, stored, failure));
            }
        });
    }

    private void onGoneRecorded(ComponentKey key, AppInventory inventory) {
        inventories.put(key.application(), inventory);
        ComponentState state = state(key);
        state.working = false;
        data.step(key);
        reportIfChanged(key);
        listener.onReconciled(key.application());
        namespaces.left(key.application().namespace(), state.command != null && state.command.permanent());
        InventoryEntry entry = inventory.components().get(key.component());
        if (entry != null && !entry.givenUp().isEmpty()) {
            // run the application's commands again, so that another component takes over the objects that it shared
            // with the removed component
            runAgain(key.application());
        }
        rerunIfRequested(key);
    }

    /**
     * Schedules a retry of a component's command after the agent failed to mark the component as gone in the inventory.
     * Also replaces the cached inventory with {@code stored}, which was just read from the cluster. The write may have
     * failed because another agent changed the inventory, and the retry must see that change.
     */
    private void onRecordGoneFailed(ComponentKey key, AppInventory stored, ApiFailure failure) {
        inventories.put(key.application(), stored);
        ComponentState state = state(key);
        state.working = false;
        long round = state.workRound;
        CommandRetryPolicy.after(Phase.of(failure), state.attempts)
                .ifPresent(
                        millis -> taskExecutor.later(Math.max(millis, failure.waitMillis()), () -> retry(key, round)));
        rerunIfRequested(key);
    }

    /** Drops the state of a component that was removed long ago, unless a command for it is being executed. */
    private void onForgotten(ComponentKey key) {
        ComponentState state = components.get(key);
        if (state != null && !state.working) {
            components.remove(key);
            reporter.forget(key);
            reconciler.actions().forget(key);
            observed.forgetCronJobs(OwnershipLabeler.owner(key));
        }
    }

    private void rerunIfRequested(ComponentKey key) {
        ComponentState state = state(key);
        if (state.rerunRequested) {
            startWork(key, state);
        }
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
}
