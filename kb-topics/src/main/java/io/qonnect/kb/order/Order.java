package io.qonnect.kb.order;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Value of {@code orders}: a one-time request of an operator to the lead. It refers to the state that the operator has
 * seen, so reading it again after a restart changes nothing.
 *
 * @param kind kind of the request
 * @param application the application meant; null = the federation
 * @param seen stamp of the application's decision that the operator has seen: a later one is not meant; null exactly when
 *     application is
 * @param at wall clock of the sender; for people only
 */
public record Order(
        Kind kind, @Nullable AppKey application, @Nullable Stamp seen, Instant at) {
    /** Kinds of orders. */
    public enum Kind {
        /**
         * Without an application: end the mass-failure stop, as the silent clusters are really lost. With one: retry
         * components that failed repeatedly.
         */
        Resume,
        /** Lets the deletions of Application resources go on that wait because they were too many. The gateway obeys it. */
        ResumeDeletions,

        /** An order of a newer version, which is ignored. */
        @JsonEnumDefaultValue
        UNKNOWN
    }

    public Order {
        if ((application == null) != (seen == null)) {
            throw new IllegalArgumentException("an order names an application exactly when it names a decision of it");
        }
    }
}
