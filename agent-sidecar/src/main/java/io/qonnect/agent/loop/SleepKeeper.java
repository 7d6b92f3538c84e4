package io.qonnect.agent.loop;

import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ComponentEntry;
import io.qonnect.agent.observe.Judge;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.reconcile.ApiFailure;
import io.qonnect.agent.reconcile.Reconciler;
import io.qonnect.agent.scaling.Autoscaler;
import io.qonnect.agent.scaling.KedaPause;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles components that an autoscaler may put to sleep. A new copy or version is held at one pod until that pod has proved
 * itself, because without a pod broken code looks like sound code. After that the component stays Available while it falls
 * asleep and wakes, unless a pod shows a fault. Used only in the loop's thread.
 */
final class SleepKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(SleepKeeper.class);

    /** Time for which a component that wakes counts as Available without a ready pod. */
    private static final long WAKING_MILLIS = 5 * 60_000;

    private static final long RETRY_MILLIS = 1_000;

    /** Reason of a pod that fails its readiness probe, as it does while it starts. */
    private static final String UNREADY = "Unhealthy";

    private final Reconciler reconciler;
    private final Threads threads;
    private final Clock clock;
    private final ObservedCluster watched;
    private final Map<AppKey, AppInventory> inventories;
    private final Consumer<ComponentKey> look;

    /** The state of one component at its newest command. */
    static final class Sleep {
        private boolean working;
        private boolean proven;
        private boolean asleep;

        /** Time until which the component may be waking; 0 = it is awake. */
        private long wakesUntil;

        private final Set<Autoscaler> held = new HashSet<>();
    }

    /** @param look reports the current state of a component, if the state has changed */
    SleepKeeper(
            Reconciler reconciler,
            Threads threads,
            Clock clock,
            ObservedCluster watched,
            Map<AppKey, AppInventory> inventories,
            Consumer<ComponentKey> look) {
        this.reconciler = reconciler;
        this.threads = threads;
        this.clock = clock;
        this.watched = watched;
        this.inventories = inventories;
        this.look = look;
    }

    /** Returns what is reported of a running component in place of what is seen. */
    ComponentReport judge(ComponentState state, ComponentEntry entry, ComponentReport seen) {
        Command command = state.command;
        boolean available = seen.condition() == CopyCondition.Available;
        if (command == null || !command.stamp().equals(entry.stamp())) {
            return entry.unproven() && available ? unproven(seen) : seen;
        }
        List<Autoscaler> autoscalers = Autoscaler.of(command);
        List<Autoscaler> asleep = autoscalers.stream()
                .filter(autoscaler -> autoscaler.sleeps() && Judge.isAtZero(watched, autoscaler.target()))
                .toList();
        Sleep sleep = state.sleep;
        if (entry.unproven()) {
            List<Autoscaler> toWake =
                    asleep.stream().filter(Autoscaler::needsProof).toList();
            sleep.proven |= available && toWake.isEmpty();
            if (!sleep.proven) {
                hold(seen.component(), sleep, toWake);
                return available ? unproven(seen) : seen;
            }
            release(seen.component(), sleep, entry, autoscalers);
        }
        return proven(state, seen, !asleep.isEmpty());
    }

    private static ComponentReport unproven(ComponentReport seen) {
        return seen.withCondition(CopyCondition.Progressing, false)
                .withReason(ComponentReport.STARTING, "it is woken, because one pod must prove it before it may sleep");
    }

    private ComponentReport proven(ComponentState state, ComponentReport seen, boolean asleep) {
        Sleep sleep = state.sleep;
        if (sleep.asleep && !asleep) {
            sleep.wakesUntil = clock.millis() + WAKING_MILLIS;
            threads.later(WAKING_MILLIS, () -> look.accept(seen.component()));
        }
        sleep.asleep = asleep;
        ComponentReport last = state.reported;
        boolean keeps = (asleep || clock.millis() < sleep.wakesUntil)
                && last != null
                && last.condition() == CopyCondition.Available
                && last.stamp().equals(seen.stamp())
                && seen.condition() == CopyCondition.Progressing
                && (seen.reason() == null
                        || seen.waitsAsUsual()
                        || seen.reason().equals(UNREADY));
        if (!keeps) {
            sleep.wakesUntil = 0;
        }
        boolean idle = asleep && seen.wantedReplicas() == 0;
        return keeps || (idle && seen.condition() == CopyCondition.Available)
                ? seen.withCondition(CopyCondition.Available, idle)
                : seen;
    }

    private void hold(ComponentKey key, Sleep sleep, List<Autoscaler> asleep) {
        Autoscaler next = asleep.stream()
                .filter(one -> !sleep.held.contains(one))
                .findFirst()
                .orElse(null);
        if (next == null) {
            return;
        }
        work(key, sleep, () -> {
            KedaPause.Result result = new KedaPause(reconciler.api()).hold(Objects.requireNonNull(next.scaledObject()));
            threads.tell(() -> {
                sleep.proven |= result == KedaPause.Result.PausedByOthers;
                if (result == KedaPause.Result.Held) {
                    sleep.held.add(next);
                }
            });
        });
    }

    /** The pause ends before the inventory says so, so that an agent that ends in between leaves no pause behind. */
    private void release(ComponentKey key, Sleep sleep, ComponentEntry entry, List<Autoscaler> autoscalers) {
        work(key, sleep, () -> {
            try {
                for (Autoscaler autoscaler : autoscalers) {
                    if (autoscaler.scaledObject() != null) {
                        new KedaPause(reconciler.api()).release(autoscaler.scaledObject());
                    }
                }
            } catch (ApiFailure failure) {
                if (!failure.lacksRight()) {
                    throw failure;
                }
            }
            AppKey application = key.application();
            AppInventory known =
                    threads.read(() -> inventories.getOrDefault(application, AppInventory.none(application)));
            AppInventory now = reconciler.noteEnds(key, reconciler.stored(application, known), entry, entry.proven());
            threads.tell(() -> inventories.put(application, now));
        });
    }

    private interface Request {
        void run() throws ApiFailure;
    }

    /** Runs one request at a time for a component, and looks at the component again afterwards. */
    private void work(ComponentKey key, Sleep sleep, Request request) {
        if (sleep.working) {
            return;
        }
        sleep.working = true;
        threads.work(key.application(), () -> {
            try {
                request.run();
            } catch (ApiFailure failure) {
                if (failure.lacksRight()) {
                    LOG.warn(
                            "a sleeping component cannot be woken and counts without proof; update the agent's rights"
                                    + " component={} why={}",
                            key,
                            failure.getMessage());
                    threads.tell(() -> sleep.proven = true);
                } else {
                    LOG.info("the autoscaler will be asked again component={} why={}", key, failure.getMessage());
                }
            } finally {
                threads.tell(() -> threads.later(RETRY_MILLIS, () -> {
                    sleep.working = false;
                    look.accept(key);
                }));
            }
        });
    }
}
