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
 * @param namespace for {@link Kind#ResumeNamespaceDeletions}, the namespace; else null
 * @param cluster for {@link Kind#SkipSite}, the site; else null
 */
public record OperatorOrder(
        Kind kind,
        @Nullable AppKey application,
        @Nullable Stamp seen,
        Instant at,
        @Nullable String namespace,
        @Nullable String cluster) {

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
        /** Resumes the held deletions of one namespace. The kind is separate because an older gateway would ignore the namespace, and resume all. */
        ResumeNamespaceDeletions,
        /** Pauses an application, so that somebody can repair it by hand. */
        Pause,
        /** Ends the pause of an application. */
        Unpause,
        /** Takes a site out of the waves of the present roll-out. */
        SkipSite,
        /** Ends the soak of the present wave. */
        Promote,
        /** Gives the version of the present roll-out to all copies at once. */
        PromoteFully,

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
