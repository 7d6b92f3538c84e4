package io.qonnect.agent.loop;

import io.qonnect.agent.data.DataTaskRunner;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats the steps of each component's task for its data, and adds their progress to its reports. Used only in the event loop's thread. */
final class DataTaskController {
    private static final Logger LOG = LoggerFactory.getLogger(DataTaskController.class);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration RETRY_AFTER_REFUSAL = Duration.ofSeconds(30);

    private final ComponentReconciler reconciler;
    private final AgentTaskExecutor taskExecutor;
    private final Clock clock;
    private final Map<AppKey, AppInventory> inventories;
    private final Map<ComponentKey, ComponentState> components;
    private final Consumer<ComponentKey> changed;
    private final Consumer<ComponentKey> requeue;
    private final Map<ComponentKey, DataTaskRunner.Progress> progress = new HashMap<>();

    /** The number of each component's newest step. Only that step schedules the next one. */
    private final Map<ComponentKey, Long> newestSteps = new HashMap<>();

    private long steps;

    DataTaskController(
            ComponentReconciler reconciler,
            AgentTaskExecutor taskExecutor,
            Clock clock,
            Map<AppKey, AppInventory> inventories,
            Map<ComponentKey, ComponentState> components,
            Consumer<ComponentKey> changed,
            Consumer<ComponentKey> requeue) {
        this.requeue = requeue;
        this.reconciler = reconciler;
        this.taskExecutor = taskExecutor;
        this.clock = clock;
        this.inventories = inventories;
        this.components = components;
        this.changed = changed;
    }

    /** Does the next step for a component now, if the component has data in this cluster. */
    void step(ComponentKey key) {
        InventoryEntry entry = entryWithData(key);
        ComponentState state = components.get(key);
        if (entry == null || state == null) {
            progress.remove(key);
            newestSteps.remove(key);
            return;
        }
        long step = ++steps;
        newestSteps.put(key, step);
        Command command = state.tried;
        boolean stopped =
                entry.goneSince() != null && command != null && entry.stamp().equals(command.stamp());
        taskExecutor.work(key.application(), () -> {
            try {
                DataTaskRunner.Progress result = work(key, command, stopped);
                taskExecutor.runInLoop(() -> onStep(key, step, result));
            } catch (ApiFailure | RuntimeException thrown) {
                ApiFailure failure = ApiFailure.of(thrown);
                LOG.info(
                        "a step of work on data will be retried component={} why={}",
                        key,
                        failure.getMessage(),
                        failure.getCause());
                taskExecutor.runInLoop(() -> schedule(
                        key, step, failure.isRetriable() || failure.isNotFound() ? RETRY : RETRY_AFTER_REFUSAL));
            }
        });
    }

    /** Does one step, or only reads the record if no command is known. Called by a worker. */
    private DataTaskRunner.Progress work(ComponentKey key, @Nullable Command command, boolean stopped)
            throws ApiFailure {
        return command == null
                ? DataTaskRunner.Progress.stored(
                        reconciler.dataOf(new Command(key, Stamp.NONE, 0, Command.Action.Stop, 0, List.of())))
                : new DataTaskRunner(reconciler.dataOf(command), command, clock.instant()).step(stopped);
    }

    private void onStep(ComponentKey key, long step, DataTaskRunner.Progress result) {
        if (entryWithData(key) == null) {
            return;
        }
        DataTaskRunner.Progress before = progress.put(key, result);
        if (before == null
                || !Objects.equals(before.report(), result.report())
                || !before.claims().equals(result.claims())) {
            changed.accept(key);
        }
        Duration next = result.next();
        if (next != null) {
            schedule(key, step, next);
        } else if (result.report() == null && before != null && before.report() != null) {
            // somebody has deleted the record, which the command writes again
            requeue.accept(key);
        }
    }

    private void schedule(ComponentKey key, long step, Duration delay) {
        taskExecutor.later(delay.toMillis(), () -> {
            if (Objects.equals(newestSteps.get(key), step)) {
                step(key);
            }
        });
    }

    private @Nullable InventoryEntry entryWithData(ComponentKey key) {
        AppInventory inventory = inventories.get(key.application());
        InventoryEntry entry = inventory == null ? null : inventory.components().get(key.component());
        return entry != null && entry.details().data() ? entry : null;
    }

    /** Whether a component has data whose record has not been read yet. A report would wrongly say that there is none. */
    boolean isUnknown(ComponentKey key) {
        return entryWithData(key) != null && !progress.containsKey(key);
    }

    /** Returns a report with the component's data. Claims that a move has created count as left behind, like any others. */
    ComponentReport complete(ComponentReport report) {
        DataTaskRunner.Progress known =
                entryWithData(report.component()) == null ? null : progress.get(report.component());
        if (known == null) {
            return report;
        }
        boolean leavesClaims = report.condition() == CopyCondition.Gone
                && report.kept() == null
                && !known.claims().isEmpty();
        return (leavesClaims ? report.withKept(ComponentReportFactory.names(List.copyOf(known.claims()))) : report)
                .withData(known.report());
    }
}
