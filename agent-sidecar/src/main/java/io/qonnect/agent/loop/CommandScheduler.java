package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.command.ReconcileContext;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.KeyRanges;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the newest command of each component is passed to a worker, and when it is retried. A component has at
 * most one worker at a time. Used only in the event loop's thread.
 */
final class CommandScheduler {
    private static final Logger LOG = LoggerFactory.getLogger(CommandScheduler.class);

    /** Follows the attempts at commands, in the event loop's thread. */
    interface Listener {
        void onStarted(Command command);

        /** Returns what the worker has to know of the cluster and of other components. */
        ReconcileContext contextOf(Command command, ComponentState state);

        /** Called when an attempt has ended, before the next one can start. */
        void onOutcome(Command command, CommandOutcome outcome);

        /** Called after {@link #onOutcome}, once the next attempt, if any, is started or scheduled. */
        void afterAttempt(Command command, CommandOutcome outcome);

        /** Called when the inventory records a stopped component as gone. */
        void onGone(ComponentKey key, ComponentState state);
    }

    private final LoopContext loop;
    private final NamespaceLocks namespaceLocks;
    private final Listener listener;

    CommandScheduler(LoopContext loop, NamespaceLocks namespaceLocks, Listener listener) {
        this.loop = loop;
        this.namespaceLocks = namespaceLocks;
        this.listener = listener;
    }

    /** Executes a command that is not older than the component's newest one. */
    void accept(Command command) {
        ComponentState state = loop.state(command.component());
        Command newest = state.command;
        if (newest == null || command.stamp().isAbove(newest.stamp())) {
            state.phaseTimeout = new CommandPhaseTimer();
            state.scaleState = new ScaleToZeroController.ScaleToZeroState();
            state.pruneState = new ObsoleteObjectPruner.PruneState();
            loop.reconciler().actions().dropOld(command.component());
            if (state.reported != null) {
                loop.reconciler().actions().dropIfGone(state.reported);
            }
        }
        state.command = command;
        state.attempts = 0;
        run(command.component());
    }

    /** Executes the Run commands of an application's components again. */
    void runAgain(AppKey application) {
        KeyRanges.componentsOf(application, loop.components()).forEach((key, state) -> {
            if (state.command != null && state.command.action() == Command.Action.Run) {
                run(key);
            }
        });
    }

    void runIfIdle(ComponentKey key) {
        if (!loop.state(key).working) {
            run(key);
        }
    }

    /** Retries at once the components that failed because their kind was not served. */
    void retryUnservedKinds() {
        loop.components().forEach((key, state) -> {
            if (state.outcome != null && ApiFailure.NOT_SERVED.equals(state.outcome.reason())) {
                run(key);
            }
        });
    }

    /** Executes a component's newest command, now or when the present attempt has ended. */
    void run(ComponentKey key) {
        ComponentState state = loop.state(key);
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
        listener.onStarted(command);
        loop.inventories().update(key.application(), known -> {
            CommandOutcome outcome = reconcile(command, state, known);
            return new InventoryCache.Result(outcome.inventory(), () -> onReconciled(key, command, outcome));
        });
    }

    /** Executes a command. Called by a worker. */
    private CommandOutcome reconcile(Command command, ComponentState state, AppInventory known) {
        ReconcileContext context = loop.tasks().read(() -> listener.contextOf(command, state));
        Lock shared = namespaceLocks.shared(known.application().namespace());
        shared.lock();
        try {
            return loop.reconciler().reconcile(command, known, context);
        } finally {
            shared.unlock();
        }
    }

    private void onReconciled(ComponentKey key, Command command, CommandOutcome result) {
        ComponentState state = loop.state(key);
        CommandOutcome outcome =
                state.phaseTimeout.evaluate(result, loop.clock().millis());
        state.working = false;
        CommandOutcome last = state.outcome;
        state.outcome = outcome;
        state.tried = command;
        boolean shouldRetry = outcome.phase() == Phase.Retry || outcome.phase() == Phase.Waiting;
        if (shouldRetry && (last == null || !Objects.equals(last.message(), outcome.message()))) {
            LOG.info(
                    "the command will be retried component={} stamp={} why={}",
                    key,
                    command.stamp().text(),
                    outcome.message());
        }
        listener.onOutcome(command, outcome);
        if (state.rerunRequested
                || (state.command != null && state.command.stamp().isAbove(command.stamp()))) {
            run(key);
        } else {
            retryLater(key, state, last, outcome);
        }
        listener.afterAttempt(command, outcome);
    }

    private void retryLater(
            ComponentKey key, ComponentState state, @Nullable CommandOutcome last, CommandOutcome outcome) {
        if (outcome.backoffPhase() == Phase.Denied && (last == null || last.backoffPhase() != Phase.Denied)) {
            state.attempts = 0;
        }
        scheduleRetry(key, CommandRetryPolicy.after(outcome.backoffPhase(), state.attempts++), outcome.waitMillis());
    }

    private void scheduleRetry(ComponentKey key, OptionalLong delay, long atLeastMillis) {
        long round = loop.state(key).workRound;
        delay.ifPresent(millis -> loop.tasks().later(Math.max(millis, atLeastMillis), () -> {
            if (round == loop.state(key).workRound) {
                run(key);
            }
        }));
    }

    /** Records in the inventory that a stopped component is gone. If that fails, its command is retried. */
    void recordGone(ComponentKey key, ComponentState state) {
        if (state.working) {
            return;
        }
        state.working = true;
        loop.inventories()
                .update(
                        key.application(),
                        known -> loop.reconciler()
                                .recordGone(key, known, loop.clock().instant()),
                        () -> {
                            state.working = false;
                            listener.onGone(key, state);
                            rerunIfRequested(key);
                        },
                        failure -> onRecordGoneFailed(key, state, failure));
    }

    private void onRecordGoneFailed(ComponentKey key, ComponentState state, ApiFailure failure) {
        LOG.info(
                "the cleanup after a stopped component will be retried component={} why={}",
                key,
                failure.getMessage(),
                failure.getCause());
        state.working = false;
        scheduleRetry(key, CommandRetryPolicy.after(Phase.of(failure), state.attempts), failure.waitMillis());
        rerunIfRequested(key);
    }

    private void rerunIfRequested(ComponentKey key) {
        if (loop.state(key).rerunRequested) {
            run(key);
        }
    }
}
