package io.qonnect.streams.intake;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.application.WishHash;
import io.qonnect.kb.tenant.QuotaUsage;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What Intake holds of the wish in force.
 *
 * @param generation its offset in the inbox
 * @param hash its hash
 * @param kept its state key
 * @param owner its only writer; null = it has none, or is a deletion
 * @param usage what it requests of its tenant's quota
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
        return hash.equals(WishHash.DELETED);
    }

    /** Whether another wish would change nothing. */
    boolean equalsWish(Wish wish) {
        return hash.equals(wish.hash()) && (wish.deleted() || Objects.equals(owner, wish.owner()));
    }
}
