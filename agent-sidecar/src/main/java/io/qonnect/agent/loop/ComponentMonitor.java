package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.observe.BatchJobFinder;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which components are inspected after a change, and whether their state may be reported yet. Used only in the event loop's thread. */
final class ComponentMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ComponentMonitor.class);

    /** Longest time for which a restarted agent delays the first report of a component until its kinds are listed. */
    private static final long LISTING_MILLIS = 10_000;

    private final LoopContext loop;
    private final CommandScheduler commands;
    private final ComponentInspector inspector;
    private final ComponentReporter reporter;
    private final DataTaskController data;
    private final TenantQuotaController quotas;
    private final ObsoleteObjectPruner droppedObjects;
    private boolean listed;
    private boolean listingOverdue;

    ComponentMonitor(
            LoopContext loop,
            CommandScheduler commands,
            ComponentInspector inspector,
            ComponentReporter reporter,
            DataTaskController data,
            TenantQuotaController quotas,
            ObsoleteObjectPruner droppedObjects) {
        this.loop = loop;
        this.commands = commands;
        this.inspector = inspector;
        this.reporter = reporter;
        this.data = data;
        this.quotas = quotas;
        this.droppedObjects = droppedObjects;
    }

    /** Starts reporting, once every watch has received its initial list. */
    void begin() {
        listed = true;
        List.copyOf(loop.components().keySet()).forEach(data::step);
        loop.components().keySet().forEach(this::reportIfChanged);
        if (loop.components().values().stream().anyMatch(state -> state.inherited)) {
            loop.tasks().later(LISTING_MILLIS, () -> {
                listingOverdue = true;
                onKindListed();
            });
        }
    }

    /** Reports the components that have waited for the first list of a kind. */
    void onKindListed() {
        loop.components().entrySet().stream()
                .filter(each -> each.getValue().inherited)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::reportIfChanged);
    }

    /** Re-evaluates the component that owns a changed Kubernetes object, and reports its state if that has changed. */
    void onChanged(ObjectOwner owner) {
        if (!listed || owner.isNobody()) {
            return;
        }
        if (owner.application().isEmpty() || owner.component().isEmpty()) {
            // the labels of cross-cluster link objects and of operator-created pods name no component, so check every
            // component that could own the object
            List.copyOf(loop.componentsIn(owner.namespace()).keySet()).stream()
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
        InventoryEntry entry = loop.inventories().entry(key);
        return entry != null && OperatorManagedKinds.podOwners(entry.objects()).contains(owner);
    }

    /** Reports the state of a component, if the state has changed. */
    void reportIfChanged(ComponentKey key) {
        ComponentState state = loop.components().get(key);
        if (!listed || state == null || (state.inherited && data.isUnknown(key))) {
            return;
        }
        quotas.onChanged(key.application().namespace());
        InventoryEntry entry = loop.inventories().entry(key);
        if (entry != null && inspector.isNewlyRemoved(key, state, entry)) {
            commands.recordGone(key, state); // the component is reported once the inventory records it as gone
            return;
        }
        if (state.inherited
                && entry != null
                && entry.action() == Command.Action.Run
                && !listingOverdue
                && !loop.observed().areListed(entry.objects())) {
            // the previous agent's report stays in force; this one would show objects as missing that are only not
            // listed yet
            return;
        }
        Instant inspectedAt = loop.clock().instant();
        ComponentReport seen = inspector.inspect(key, state, entry);
        state.inherited = false;
        state.hasUnknownSecrets = state.command == null
                && loop.inventories().of(key.application()).hasSecrets();
        if (seen != null && entry != null && ComponentReporter.isAwaitingStability(seen)) {
            reporter.checkAt(key, state, inspector.nextStabilityEnd(key, entry, inspectedAt));
        }
        if (seen != null && entry != null && BatchJobFinder.isSettling(loop.observed(), entry)) {
            reporter.checkLater(key, state);
        }
        if (seen != null) {
            reporter.report(
                    state,
                    data.complete(seen)
                            .withActions(loop.reconciler().actions().of(key))
                            .withQuota(quotas.enforcementIn(key.application().namespace())));
            droppedObjects.seen(state, entry, seen);
        }
    }

    void reportStale(Command stale, Stamp newest) {
        LOG.warn(
                "stale command dropped component={} stamp={} newest={}",
                stale.component(),
                stale.stamp().text(),
                newest.text());
        ComponentState state = loop.state(stale.component());
        ComponentReport last = state.reported;
        if (last != null) {
            reporter.report(state, ComponentReportFactory.stale(last, stale, newest));
        }
    }

    /** Drops the state of a component that was removed long ago, unless a command for it is being executed. */
    void forget(ComponentKey key) {
        ComponentState state = loop.components().get(key);
        if (state != null && !state.working) {
            loop.components().remove(key);
            reporter.forget(key);
            loop.reconciler().actions().forget(key);
            loop.observed().forgetCronJobs(OwnershipLabeler.owner(key));
        }
    }
}
