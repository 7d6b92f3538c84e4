package io.qonnect.streams.intake;

import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.tenant.QuotaUsage;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A summary of an application's last accepted spec, kept in memory to check later updates against it.
 *
 * @param generation offset of the spec in the topic {@code specs}
 * @param hash hash of the spec, used to detect updates that change nothing
 * @param kept key of the full {@link Wish} in the state store
 * @param owner the cluster that manages the application as a Kubernetes resource and alone may change it; null = there
 *     is none, or the application is deleted
 * @param usage how much of its namespace's quota the application uses
 */
record AcceptedWish(
        long generation, String hash, String kept, @Nullable String owner, QuotaUsage usage) {
    static AcceptedWish of(Wish wish, String kept) {
        return new AcceptedWish(
                wish.generation(),
                wish.hash(),
                kept,
                wish.deleted() ? null : wish.owner(),
                QuotaUsage.of(Stream.of(wish)));
    }

    boolean deleted() {
        return hash.equals(ApplicationSpecHasher.DELETED);
    }

    /** Whether the given application version equals the current one, so that accepting it would change nothing. */
    boolean equalsWish(Wish wish) {
        return hash.equals(wish.hash()) && (wish.deleted() || Objects.equals(owner, wish.owner()));
    }
}
