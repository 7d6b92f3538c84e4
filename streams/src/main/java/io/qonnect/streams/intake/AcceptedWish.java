package io.qonnect.streams.intake;

import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.tenant.QuotaUsage;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data that the Intake stage keeps in memory about an application's current version.
 *
 * @param generation offset of the version in the topic {@code specs}
 * @param hash hash of the version
 * @param kept state key of the version
 * @param owner the application's only writer; null = there is no owner, or the version is a deletion
 * @param usage the version's share of its tenant's quota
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
