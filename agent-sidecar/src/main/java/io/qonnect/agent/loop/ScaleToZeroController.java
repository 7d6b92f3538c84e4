package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.keda.KedaAutoscalerPauser;
import io.qonnect.agent.kinds.AutoscalerFinder;
import io.qonnect.agent.observe.ComponentConditionEvaluator;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.scaling.Autoscaler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a component that an autoscaler may scale to zero counts as Available. A newly placed or updated
 * component is held at one pod until that pod is available, because only a running pod shows whether the code works.
 * After that the component stays Available while it scales to zero and back, unless a pod shows a fault. Used only in
 * the event loop's thread.
 */
final class ScaleToZeroController {
    private static final Logger LOG = LoggerFactory.getLogger(ScaleToZeroController.class);

    /** Time for which a component that scales up from zero counts as Available without a ready pod. */
    private static final long WAKING_MILLIS = 5 * 60_000;

    private static final long RETRY_MILLIS = 1_000;

    /** Reason of a pod that fails its readiness probe, as it does while it starts. */
    private static final String UNREADY = "Unhealthy";

    private final LoopContext loop;

    /** The scale-to-zero state of one component, valid for its newest command. */
    static final class ScaleToZeroState {
        private boolean working;
        private boolean proven;
        private boolean asleep;

        /** Time until which the component may still be scaling up from zero; 0 = it is not scaling up. */
        private long wakesUntil;

        private final Set<Autoscaler> held = new HashSet<>();
    }

    ScaleToZeroController(LoopContext loop) {
        this.loop = loop;
    }

    /**
     * Returns the report to send for a running component: the observed report, adjusted for scaling to and from zero.
     */
    ComponentReport evaluate(ComponentState state, InventoryEntry entry, ComponentReport seen) {
        Command command = state.command;
        boolean available = seen.condition() == CopyCondition.Available;
        if (command == null || !command.stamp().equals(entry.stamp())) {
            return entry.unproven() && available ? unproven(seen) : seen;
        }
        List<Autoscaler> autoscalers = AutoscalerFinder.in(command);
        List<Autoscaler> asleep = autoscalers.stream()
                .filter(autoscaler -> autoscaler.sleeps()
                        && ComponentConditionEvaluator.isAtZero(loop.observed(), autoscaler.target()))
                .toList();
        ScaleToZeroState scaleState = state.scaleState;
        if (entry.unproven()) {
            List<Autoscaler> toWake =
                    asleep.stream().filter(Autoscaler::needsStartupVerification).toList();
            scaleState.proven |= available && toWake.isEmpty();
            if (!scaleState.proven) {
                hold(seen.component(), scaleState, toWake);
                return available ? unproven(seen) : seen;
            }
            release(seen.component(), scaleState, entry, autoscalers);
        }
        return proven(state, seen, !asleep.isEmpty());
    }

    private static ComponentReport unproven(ComponentReport seen) {
        return seen.withCondition(CopyCondition.Progressing, false)
                .withReason(ComponentReport.STARTING, "it is woken, because one pod must prove it before it may sleep");
    }

    private ComponentReport proven(ComponentState state, ComponentReport seen, boolean asleep) {
        ScaleToZeroState scaleState = state.scaleState;
        if (scaleState.asleep && !asleep) {
            scaleState.wakesUntil = loop.clock().millis() + WAKING_MILLIS;
            loop.tasks().later(WAKING_MILLIS, () -> loop.recheck(seen.component()));
        }
        scaleState.asleep = asleep;
        ComponentReport last = state.reported;
        boolean keeps = (asleep || loop.clock().millis() < scaleState.wakesUntil)
                && last != null
                && last.condition() == CopyCondition.Available
                && last.stamp().equals(seen.stamp())
                && seen.condition() == CopyCondition.Progressing
                && (seen.reason() == null
                        || seen.hasNormalWaitReason()
                        || seen.reason().equals(UNREADY));
        if (!keeps) {
            scaleState.wakesUntil = 0;
        }
        boolean idle = asleep && seen.wantedReplicas() == 0;
        return keeps || (idle && seen.condition() == CopyCondition.Available)
                ? seen.withCondition(CopyCondition.Available, idle)
                : seen;
    }

    private void hold(ComponentKey key, ScaleToZeroState scaleState, List<Autoscaler> asleep) {
        Autoscaler next = asleep.stream()
                .filter(one -> !scaleState.held.contains(one))
                .findFirst()
                .orElse(null);
        if (next == null) {
            return;
        }
        work(key, scaleState, known -> {
            KedaAutoscalerPauser.Result result =
                    new KedaAutoscalerPauser(loop.reconciler().api()).hold(Objects.requireNonNull(next.scaledObject()));
            loop.tasks().runInLoop(() -> {
                scaleState.proven |= result == KedaAutoscalerPauser.Result.PausedByOthers;
                if (result == KedaAutoscalerPauser.Result.Held) {
                    scaleState.held.add(next);
                }
            });
            return known;
        });
    }

    /**
     * Ends the KEDA pause that holds the component at one pod, and then records in the inventory that a pod has been
     * available. This order ensures that no pause is left behind if the agent stops between the two steps.
     */
    private void release(
            ComponentKey key, ScaleToZeroState scaleState, InventoryEntry entry, List<Autoscaler> autoscalers) {
        work(key, scaleState, known -> {
            try {
                for (Autoscaler autoscaler : autoscalers) {
                    if (autoscaler.scaledObject() != null) {
                        new KedaAutoscalerPauser(loop.reconciler().api()).release(autoscaler.scaledObject());
                    }
                }
            } catch (ApiFailure failure) {
                if (!failure.lacksPermission()) {
                    throw failure;
                }
            }
            return loop.reconciler()
                    .recordResults(
                            key,
                            loop.reconciler().stored(key.application(), known),
                            entry,
                            entry.withStartupVerified());
        });
    }

    /** Runs a request unless one is already running for the component, and checks the component again afterwards. */
    private void work(ComponentKey key, ScaleToZeroState scaleState, InventoryCache.Change request) {
        if (scaleState.working) {
            return;
        }
        scaleState.working = true;
        Runnable checkLater = () -> loop.tasks().later(RETRY_MILLIS, () -> {
            scaleState.working = false;
            loop.recheck(key);
        });
        loop.inventories().update(key.application(), request, checkLater, failure -> {
            if (failure.lacksPermission()) {
                LOG.warn(
                        "a sleeping component cannot be woken and counts without proof; update the agent's rights"
                                + " component={} why={}",
                        key,
                        failure.getMessage());
                scaleState.proven = true;
            } else {
                LOG.info(
                        "the autoscaler will be asked again component={} why={}",
                        key,
                        failure.getMessage(),
                        failure.getCause());
            }
            checkLater.run();
        });
    }
}
