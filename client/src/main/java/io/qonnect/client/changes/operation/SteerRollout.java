package io.qonnect.client.changes.operation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.Right;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.problem.SafeText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Skips a site, a soak or all further waves of an unfinished roll-out.
 *
 * @param site the site to skip; null for the other kinds
 */
public record SteerRollout(
        AppKey application,
        OperatorOrder.Kind kind,
        @Nullable String site) implements OrderOperation {

    public static SteerRollout skip(AppKey application, String site) {
        return new SteerRollout(application, OperatorOrder.Kind.SkipSite, site);
    }

    public static SteerRollout promote(AppKey application, boolean fully) {
        return new SteerRollout(
                application, fully ? OperatorOrder.Kind.PromoteFully : OperatorOrder.Kind.Promote, null);
    }

    @Override
    public Right right() {
        return Right.change(application.namespace());
    }

    @Override
    public Plan<OperatorOrder> plan(ChangeContext context) {
        Decision decision = context.decision(application);
        Rollout rollout = decision.rollout();
        String name = DisplayFormatter.app(application);
        if (rollout == null || rollout.state() == Rollout.State.Complete) {
            throw RequestFailed.notAccepted(name + " has no roll-out under way.");
        }
        if (site == null && (rollout.isStalled() || decision.pause() != null)) {
            throw RequestFailed.notAccepted("The roll-out of " + name + " has stopped. First run: "
                    + context.commands().of((rollout.isStalled() ? "resume " : "unpause ") + name));
        }
        if (site != null) {
            requireSkippable(decision, rollout, site, context);
        }
        return new Plan<>(
                new OperatorOrder(
                        kind, application, decision.stamp(), context.access().now(), null, site),
                List.of());
    }

    private void requireSkippable(Decision decision, Rollout rollout, String cluster, ChangeContext context) {
        List<List<String>> places = rollout.components().stream()
                .map(component -> decision.copiesOf(component).stream()
                        .filter(copy -> copy.state().runs())
                        .map(Copy::cluster)
                        .toList())
                .filter(clusters -> clusters.contains(cluster))
                .toList();
        if (places.isEmpty()) {
            throw RequestFailed.notAccepted(SafeText.quoted(cluster) + " has no copy in this roll-out. See: "
                    + context.commands().of("get sites " + DisplayFormatter.app(application)));
        }
        if (places.stream()
                .anyMatch(clusters -> clusters.stream()
                        .allMatch(other ->
                                other.equals(cluster) || rollout.skipped().contains(other)))) {
            throw RequestFailed.notAccepted(cluster
                    + " is the last cluster that can try the version. To go on without a trial: "
                    + context.commands().of("rollout promote " + DisplayFormatter.app(application) + " --full"));
        }
    }
}
