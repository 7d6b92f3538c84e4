package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.observe.NamespaceUsageFinder;
import io.qonnect.agent.quota.NamespaceQuotaWriter;
import io.qonnect.agent.quota.NamespaceSnapshot;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.command.ReconcileContext;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.QuotaEnforcement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the quota of a tenant's namespace is updated: before the objects of a command are applied, soon after
 * its pods or the nodes have changed, and periodically to put back what others changed. Used in the event loop's
 * thread, except where a method says otherwise.
 */
public final class TenantQuotaController {
    private static final Logger LOG = LoggerFactory.getLogger(TenantQuotaController.class);

    /** Time in which the changes of a namespace are collected for one update. */
    private static final long BATCH_MILLIS = 1_000;

    private static final long RESYNC_MILLIS = 30_000;

    private final MemberClusterApi api;
    private final String systemId;
    private final LoopContext loop;
    private final IntSupplier nodes;

    /** The namespaces that have a policy, or whose objects are still to be removed. */
    private final Map<String, NamespaceState> namespaces = new HashMap<>();

    /** Whether all commands that existed at the agent's start are known. A quota of only some would be too low. */
    private boolean begun;

    private static final class NamespaceState {
        /** Used only by workers, which hold its monitor. */
        private final NamespaceQuotaWriter writer;

        private @Nullable QuotaPolicy policy;
        private @Nullable QuotaEnforcement enforcement;

        /** The snapshot that the objects are known to follow; null = the next check updates them. */
        private @Nullable NamespaceSnapshot settled;

        private boolean checkScheduled;

        NamespaceState(NamespaceQuotaWriter writer) {
            this.writer = writer;
        }
    }

    TenantQuotaController(LoopContext loop, IntSupplier nodes) {
        this.loop = loop;
        this.api = loop.reconciler().api();
        this.systemId = loop.reconciler().systemId();
        this.nodes = nodes;
    }

    /** Starts the updates, once the commands that existed at the agent's start were passed to the event loop. */
    public void begin() {
        begun = true;
        findLeftovers();
        resync();
    }

    /** Finds the objects whose policy has ended while no agent ran. */
    private void findLeftovers() {
        loop.tasks().work(queueOf("default"), () -> {
            try {
                Set<String> found = NamespaceQuotaWriter.namespacesWithObjects(api, systemId);
                loop.tasks().runInLoop(() -> found.forEach(namespace -> checkSoon(namespace, state(namespace))));
            } catch (ApiFailure failure) {
                LOG.info("the quotas of tenants cannot be listed why={}", failure.getMessage());
                if (failure.isRetriable()) {
                    loop.tasks().later(RESYNC_MILLIS, this::findLeftovers);
                }
            }
        });
    }

    private void resync() {
        namespaces.values().forEach(state -> state.settled = null);
        onNodesChanged();
        loop.tasks().later(RESYNC_MILLIS, this::resync);
    }

    /** Stores the policy of a namespace; null = its quota is not enforced. */
    public void onPolicy(String namespace, @Nullable QuotaPolicy policy) {
        if (policy != null || namespaces.containsKey(namespace)) {
            state(namespace).policy = policy;
            onChanged(namespace);
        }
    }

    void onChanged(String namespace) {
        NamespaceState state = namespaces.get(namespace);
        if (state != null) {
            checkSoon(namespace, state);
        }
    }

    void onNodesChanged() {
        namespaces.forEach(this::checkSoon);
    }

    /** Returns how the quota of a namespace is enforced; null = the namespace has none. */
    @Nullable
    QuotaEnforcement enforcementIn(String namespace) {
        NamespaceState state = namespaces.get(namespace);
        return state == null ? null : state.enforcement;
    }

    /** Returns the step with which a worker raises the quota of a namespace before it applies objects there. */
    ReconcileContext.Preparation raising(String namespace) {
        NamespaceState state = namespaces.get(namespace);
        if (state == null) {
            return ReconcileContext.Preparation.NONE;
        }
        boolean known = begun;
        return () -> {
            if (!known || update(namespace, state).waiting()) {
                throw new ApiFailure(
                        429, ComponentReport.STARTING, "the tenant's quota in this cluster is being raised");
            }
        };
    }

    private NamespaceState state(String namespace) {
        return namespaces.computeIfAbsent(
                namespace, name -> new NamespaceState(new NamespaceQuotaWriter(api, systemId, name)));
    }

    private void checkSoon(String namespace, NamespaceState state) {
        if (begun && !state.checkScheduled) {
            state.checkScheduled = true;
            loop.tasks().later(BATCH_MILLIS, () -> check(namespace, state));
        }
    }

    private void check(String namespace, NamespaceState state) {
        NamespaceSnapshot snapshot = snapshot(namespace, state);
        // only a command finds out whether the agent may write to the namespace
        boolean admitted = snapshot.policy() == null || runsIn(namespace);
        if (!admitted || snapshot.equals(state.settled)) {
            state.checkScheduled = false;
            return;
        }
        loop.tasks().work(queueOf(namespace), () -> {
            try {
                update(namespace, state);
            } finally {
                loop.tasks().runInLoop(() -> onChecked(namespace, state));
            }
        });
    }

    private void onChecked(String namespace, NamespaceState state) {
        state.checkScheduled = false;
        NamespaceSnapshot settled = state.settled;
        if (state.policy == null && state.enforcement == null && settled != null && settled.policy() == null) {
            namespaces.remove(namespace, state);
        } else {
            checkSoon(namespace, state);
        }
    }

    /** Updates the objects of a namespace. Called by workers. */
    private NamespaceQuotaWriter.Result update(String namespace, NamespaceState state) {
        // the snapshot is taken under the monitor, so that no worker writes older limits over newer ones
        synchronized (state.writer) {
            NamespaceSnapshot snapshot = loop.tasks().read(() -> snapshot(namespace, state));
            NamespaceQuotaWriter.Result result =
                    state.writer.update(snapshot, loop.clock().instant());
            loop.tasks().runInLoop(() -> onUpdated(namespace, state, snapshot, result));
            return result;
        }
    }

    private void onUpdated(
            String namespace, NamespaceState state, NamespaceSnapshot snapshot, NamespaceQuotaWriter.Result result) {
        state.settled = result.settled() ? snapshot : null;
        QuotaEnforcement enforcement = result.enforcement();
        if (!result.waiting() && !Objects.equals(enforcement, state.enforcement)) {
            if (enforcement != null && enforcement.problem() != null) {
                LOG.warn("the quota of a tenant is not enforced namespace={} why={}", namespace, enforcement.problem());
            }
            state.enforcement = enforcement;
            List.copyOf(loop.componentsIn(namespace).keySet()).forEach(loop::recheck);
        }
    }

    private NamespaceSnapshot snapshot(String namespace, NamespaceState state) {
        List<Command> commands = new ArrayList<>();
        List<Command> stops = new ArrayList<>();
        Set<ComponentKey> unapplied = new HashSet<>();
        loop.componentsIn(namespace).forEach((key, component) -> {
            Command command = component.command;
            if (command != null && command.action() == Command.Action.Run) {
                commands.add(command);
                if (!command.equals(component.tried)
                        || (component.outcome != null && component.outcome.phase() == Phase.Retry)) {
                    unapplied.add(key);
                }
            } else if (command != null && command.data() != null) {
                stops.add(command);
            }
        });
        QuotaPolicy policy = commands.isEmpty() && !runsIn(namespace) ? null : state.policy;
        return new NamespaceSnapshot(
                policy,
                commands,
                stops,
                NamespaceUsageFinder.of(loop.observed(), namespace, commands, unapplied),
                nodes.getAsInt());
    }

    private boolean runsIn(String namespace) {
        return loop.inventories().in(namespace).stream().anyMatch(AppInventory::runs);
    }

    /** Returns the key under which workers queue the updates of a namespace. An application may share that queue. */
    private static AppKey queueOf(String namespace) {
        return new AppKey(namespace, QuotaPolicy.OBJECT_NAME);
    }
}
