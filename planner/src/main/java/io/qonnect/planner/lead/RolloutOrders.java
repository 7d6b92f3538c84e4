package io.qonnect.planner.lead;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.planner.copies.input.RolloutSteering;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which orders apply to an application's roll-out. Every lead reads past orders again when it starts, so an order
 * counts only while the version or the wave that its sender saw lasts.
 */
final class RolloutOrders {
    private final Set<OperatorOrder> orders = new HashSet<>();

    /** The first known decisions with the present version, state and wave; null = the application has no decision. */
    private @Nullable Stamp versionSince;

    private @Nullable Stamp stateSince;
    private @Nullable Stamp waveSince;

    /** Keeps an order, and returns whether it still counts. */
    boolean onOrder(OperatorOrder order) {
        return !isOutdated(order) && orders.add(order);
    }

    void onDecision(@Nullable Decision old, @Nullable Decision next) {
        Stamp stamp = next == null ? null : next.stamp();
        Rollout before = old == null ? null : old.rollout();
        Rollout now = next == null ? null : next.rollout();
        if (before == null || now == null || before.generation() != now.generation()) {
            versionSince = stamp;
            stateSince = stamp;
            waveSince = stamp;
        } else if (before.state() != now.state()) {
            stateSince = stamp;
            waveSince = stamp;
        } else if (before.wave() != now.wave()) {
            waveSince = stamp;
        }
        orders.removeIf(this::isOutdated);
    }

    private boolean isOutdated(OperatorOrder order) {
        Stamp since = switch (order.kind()) {
            case SkipSite -> versionSince;
            case PromoteFully -> stateSince;
            default -> waveSince;
        };
        return since != null && Objects.requireNonNull(order.seen()).isBelow(since);
    }

    /** Returns what is ordered for the decision after {@code current}. No order carries over to a newer wish. */
    RolloutSteering steering(@Nullable Decision current, Wish wish) {
        Rollout rollout = current == null ? null : current.rollout();
        if (orders.isEmpty() || rollout == null || rollout.generation() != wish.generation()) {
            return RolloutSteering.NONE;
        }
        return new RolloutSteering(
                orders.stream()
                        .flatMap(order -> Stream.ofNullable(order.cluster()))
                        .collect(Collectors.toSet()),
                has(OperatorOrder.Kind.Promote),
                has(OperatorOrder.Kind.PromoteFully) && !rollout.isStalled());
    }

    private boolean has(OperatorOrder.Kind kind) {
        return orders.stream().anyMatch(order -> order.kind() == kind);
    }
}
