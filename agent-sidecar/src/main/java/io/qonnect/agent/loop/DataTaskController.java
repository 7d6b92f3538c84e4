package io.qonnect.agent.loop;

import io.qonnect.agent.data.DataTaskRunner;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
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

    private final LoopContext loop;
    private final Consumer<ComponentKey> requeue;
    private final Map<ComponentKey, DataTaskRunner.Progress> progress = new HashMap<>();

    /** The number of each component's newest step. Only that step schedules the next one. */
    private final Map<ComponentKey, Long> newestSteps = new HashMap<>();

    private long steps;

    DataTaskController(LoopContext loop, Consumer<ComponentKey> requeue) {
        this.loop = loop;
        this.requeue = requeue;
    }

    /** Does the next step for a component now, if the component has data in this cluster. */
    void step(ComponentKey key) {
        InventoryEntry entry = entryWithData(key);
        ComponentState state = loop.components().get(key);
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
        loop.tasks().work(key.application(), () -> {
            try {
                DataTaskRunner.Progress result = work(key, command, stopped);
                loop.tasks().runInLoop(() -> onStep(key, step, result));
            } catch (ApiFailure | RuntimeException thrown) {
                ApiFailure failure = ApiFailure.of(thrown);
                LOG.info(
                        "a step of work on data will be retried component={} why={}",
                        key,
                        failure.getMessage(),
                        failure.getCause());
                loop.tasks()
                        .runInLoop(() -> schedule(
                                key,
                                step,
                                failure.isRetriable() || failure.isNotFound() ? RETRY : RETRY_AFTER_REFUSAL));
            }
        });
    }

    /** Does one step, or only reads the record if no command is known. Called by a worker. */
    private DataTaskRunner.Progress work(ComponentKey key, @Nullable Command command, boolean stopped)
            throws ApiFailure {
        return command == null
                ? DataTaskRunner.Progress.stored(loop.reconciler()
                        .dataOf(Command.builder(key, Stamp.NONE, 0, Command.Action.Stop)
                                .build()))
                : new DataTaskRunner(
                                loop.reconciler().dataOf(command),
                                command,
                                loop.clock().instant())
                        .step(stopped);
    }

    private void onStep(ComponentKey key, long step, DataTaskRunner.Progress result) {
        if (entryWithData(key) == null) {
            return;
        }
        DataTaskRunner.Progress before = progress.put(key, result);
        if (before == null
                || !Objects.equals(before.report(), result.report())
                || !before.claims().equals(result.claims())) {
            loop.recheck(key);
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
        loop.tasks().later(delay.toMillis(), () -> {
            if (Objects.equals(newestSteps.get(key), step)) {
                step(key);
            }
        });
    }

    private @Nullable InventoryEntry entryWithData(ComponentKey key) {
        InventoryEntry entry = loop.inventories().entry(key);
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
