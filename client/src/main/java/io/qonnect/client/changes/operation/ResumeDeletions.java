package io.qonnect.client.changes.operation;

import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.HeldDeletions;
import io.qonnect.client.changes.Right;
import io.qonnect.client.changes.warning.PublishWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets a hub go on with the deletions that it holds because they were too many.
 *
 * @param namespace null = all
 */
public record ResumeDeletions(@Nullable String namespace) implements OrderOperation {
    @Override
    public Right right() {
        return namespace == null ? Right.CHANGE_ALL : Right.change(namespace);
    }

    @Override
    public Plan<OperatorOrder> plan(ChangeContext context) {
        OperatorOrder.Kind kind =
                namespace == null ? OperatorOrder.Kind.ResumeDeletions : OperatorOrder.Kind.ResumeNamespaceDeletions;
        return new Plan<>(
                new OperatorOrder(kind, null, null, context.access().now(), namespace, null),
                context.viewIfAllowed(ViewTopic.Applications, ViewTopic.Events)
                        .map(this::warnings)
                        .orElse(List.of()));
    }

    /** Lists the held deletions, each with the data that it destroys. */
    public List<Warning> warnings(FederationView view) {
        List<Warning> warnings = new ArrayList<>();
        for (AppKey key : HeldDeletions.of(view)) {
            if (namespace == null || key.namespace().equals(namespace)) {
                warnings.add(WarningCode.DELETION_RESUMED.of(key));
                warnings.addAll(PublishWarnings.ofDeletion(key, view.wishes()));
            }
        }
        return warnings.isEmpty()
                ? List.of(WarningCode.NO_DELETION_HELD.of(Objects.toString(namespace, "")))
                : warnings;
    }
}
