package io.qonnect.planner.lead;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.ComponentSize;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.capacity.CapacityLedger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Updates the reservations in the {@link CapacityLedger} for each new decision.
 *
 * <ul>
 *   <li>A component that starts in a cluster reserves its whole resource request there.
 *   <li>A component whose request grows reserves the difference.
 *   <li>A component that stops in a cluster releases its reservation.
 *   <li>Other changes, such as a new address to call, reserve nothing, because the pods are already counted.
 * </ul>
 *
 * <p>The total request is also recorded, so that it can be reserved again if the pods lose their nodes.
 */
final class ReservationUpdater {
    private ReservationUpdater() {}

    /**
     * Reserves and releases capacity for the differences between the application's current decision and {@code next}.
     * Returns the clusters on which capacity was released.
     */
    static Set<String> follow(CapacityLedger ledger, AppState state, @Nullable Decision next) {
        AppKey key = state.key;
        Decision old = state.decision;
        Map<String, Copy> before = new TreeMap<>();
        if (old != null) {
            old.copies().forEach(c -> before.put(place(c), c));
        }
        Set<String> released = new TreeSet<>();
        for (Copy copy : next == null ? List.<Copy>of() : next.copies()) {
            Copy earlier = before.remove(place(copy));
            if (copy.state().runs()) {
                if (ledger.releaseAbove(copy.cluster(), key.component(copy.component()), copy.stamp())) {
                    released.add(copy.cluster());
                }
                reserve(ledger, key, earlier, copy);
                if (!failedToStart(next, copy)) {
                    ledger.retry(copy.cluster(), key.component(copy.component()), copy.stamp(), copy.request());
                }
                ledger.request(copy.cluster(), key.component(copy.component()), maxRequest(copy));
                if (failedToStart(next, copy) && ledger.giveUp(copy.cluster(), key.component(copy.component()))) {
                    released.add(copy.cluster());
                }
            } else if (ledger.release(copy.cluster(), key.component(copy.component()))) {
                released.add(copy.cluster());
            }
        }
        for (Copy copy : before.values()) {
            if (ledger.release(copy.cluster(), key.component(copy.component()))) {
                released.add(copy.cluster());
            }
        }
        expect(ledger, state, old, next, released);
        return released;
    }

    /**
     * Applies a new wish, which may change the request of a component that is moving to a cluster. Returns the clusters
     * on which capacity may have been released.
     */
    static Set<String> followWish(CapacityLedger ledger, AppState state) {
        expect(ledger, state, null, state.decision, new TreeSet<>());
        return state.decision == null
                ? Set.of()
                : new TreeSet<>(stopFirstDestinations(state.decision).values());
    }

    private static boolean failedToStart(@Nullable Decision decision, Copy copy) {
        return decision != null
                && copy.state() == CopyState.Preparing
                && decision.failures().getOrDefault(copy.component(), Map.of()).containsKey(copy.cluster());
    }

    /**
     * Holds capacity in the destination of a component that must stop in its old cluster before it starts in the new
     * one. Once it starts there, an ordinary reservation takes over.
     */
    private static void expect(
            CapacityLedger ledger,
            AppState state,
            @Nullable Decision old,
            @Nullable Decision next,
            Set<String> released) {
        Map<String, String> now = next == null ? Map.of() : stopFirstDestinations(next);
        Map<String, String> before = old == null ? Map.of() : stopFirstDestinations(old);
        before.forEach((component, cluster) -> {
            if (!cluster.equals(now.get(component)) && ledger.cancelExpected(cluster, state.key.component(component))) {
                released.add(cluster);
            }
        });
        if (next != null) {
            now.forEach((component, cluster) ->
                    ledger.expect(cluster, state.key.component(component), futureRequest(state, next, component)));
        }
    }

    /** Returns the destination cluster of each component that must finish stopping before it can start there. */
    private static Map<String, String> stopFirstDestinations(Decision decision) {
        Map<String, String> clusters = new TreeMap<>();
        for (ClusterChoice choice : decision.choices()) {
            List<Copy> copies = decision.copiesOf(choice.component());
            if (copies.stream().anyMatch(c -> c.graceSeconds() != null)
                    && copies.stream().noneMatch(c -> c.cluster().equals(choice.cluster()))) {
                clusters.put(choice.component(), choice.cluster());
            }
        }
        decision.data()
                .forEach((component, status) ->
                        status.openTransfer().ifPresent(move -> clusters.put(component, move.destination())));
        return clusters;
    }

    /** Returns the future request of a component. The newest wish may request more than the running copy. */
    private static Resources futureRequest(AppState state, Decision decision, String component) {
        Resources desired = Optional.ofNullable(state.wish)
                .flatMap(Wish::wanted)
                .flatMap(spec -> spec.component(component))
                .map(ComponentSpec::totalRequest)
                .orElse(Resources.ZERO);
        return decision.copiesOf(component).stream().map(Copy::request).reduce(desired, Resources::maxWith);
    }

    private static void reserve(CapacityLedger ledger, AppKey key, @Nullable Copy before, Copy now) {
        if (before == null || !before.state().runs() || startsAgain(before, now)) {
            // The node reports already include the pods of a copy that is first seen as Serving (when this process
            // replays the log).
            if (now.state() == CopyState.Preparing) {
                ledger.reserve(now.cluster(), key.component(now.component()), now.stamp(), now.request());
            }
        } else if (!now.request().fitsIn(before.request())) {
            Resources more = now.request().minus(before.request()).maxWith(Resources.ZERO);
            ledger.reserveMore(now.cluster(), key.component(now.component()), now.stamp(), more);
        }
    }

    /**
     * Whether a component that must never run twice restarts in a cluster that was lost. Its pods were stopped during
     * the outage, so it needs a new reservation.
     */
    private static boolean startsAgain(Copy before, Copy now) {
        return before.state() == CopyState.Stranded
                && before.graceSeconds() != null
                && now.state() == CopyState.Preparing;
    }

    /**
     * Returns the most that the pods of a copy may request. After a request was reduced, the earlier, larger request
     * counts until the cluster has applied the reduction.
     */
    private static Resources maxRequest(Copy copy) {
        ComponentSize previousSize = copy.previousSize();
        return previousSize == null ? copy.request() : copy.request().maxWith(previousSize.request());
    }

    private static String place(Copy copy) {
        return copy.component() + "/" + copy.cluster();
    }
}
