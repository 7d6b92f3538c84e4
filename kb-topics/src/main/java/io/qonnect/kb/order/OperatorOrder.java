package io.qonnect.kb.order;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Record of the topic {@code orders}: a one-time request of an operator to the lead. An order applies only to the state
 * that the operator has seen, so reading the order again after a restart changes nothing.
 *
 * @param kind kind of the request
 * @param application the application that the order is for; null = the whole federation
 * @param seen stamp of the application's decision that the operator has seen; the order does not apply to a later
 *     decision. Null exactly when application is null
 * @param at wall clock of the sender; for display only
 */
public record OperatorOrder(
        Kind kind, @Nullable AppKey application, @Nullable Stamp seen, Instant at) {
    /** Kinds of orders. */
    public enum Kind {
        /**
         * Resumes work that the leader has stopped. If the request names an application, its repeatedly failed
         * components are retried. Otherwise, the request resumes the failovers that were paused because many clusters
         * stopped reporting at once.
         */
        Resume,
        /**
         * Resumes the deletions of Application resources that were held back because too many were deleted at once. The
         * gateway executes this order.
         */
        ResumeDeletions,

        /** A kind that only a newer version of QONNECT knows. Such an order is ignored. */
        @JsonEnumDefaultValue
        UNKNOWN
    }

    public OperatorOrder {
        if ((application == null) != (seen == null)) {
            throw new IllegalArgumentException("an order names an application exactly when it names a decision of it");
        }
    }
}
