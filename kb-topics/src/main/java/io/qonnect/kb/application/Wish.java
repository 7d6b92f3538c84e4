package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * One accepted version of an application, or its deletion, as stored in the topic {@code applications}. This is the
 * desired state. For each application, readers keep the record with the highest generation.
 *
 * @param application the application's key
 * @param generation the version number, which is the offset of the user's record in the topic {@code specs}
 * @param hash hash of the normalised specification; equal hashes mean that the specification did not change
 * @param deleted true = the user deleted the application. The record is kept for ever, not replaced by a tombstone
 * @param spec null if and only if the application is deleted
 * @param orphan whether the deletion leaves the objects running
 * @param author who published the wish, according to the record in the topic {@code specs}; null = not stated
 * @param at when Kafka appended the record in {@code specs}; null = not known
 * @param owner the only writer that may replace the wish without an explicit takeover; null = any writer may replace it
 * @param transfers the objects that pass between this application and others; null = none
 * @param withinQuota the limits, such as {@code cpu}, that the tenant had and did not exceed when this version was
 *     accepted. A rollback to this version must fit into those limits again
 * @param interrupted only in a baseline that a restore has written: how far the next wish had come; otherwise null
 * @param rollback whether a rollback has published this version, so that its hooks do not run again
 * @param atOnce whether this version skips its waves
 */
@Value.Builder
@RecordStyle
public record Wish(
        AppKey application,
        long generation,
        String hash,
        boolean deleted,
        @Nullable ApplicationSpec spec,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean orphan,
        @Nullable String author,
        @Nullable Instant at,
        @Nullable String owner,
        @Nullable ObjectTransfers transfers,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> withinQuota,
        @Nullable InterruptedRollout interrupted,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean rollback,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean atOnce)
        implements WithWish {

    /** Returns a builder in which all other fields are empty, 0 or false. */
    public static WishBuilder builder(AppKey application, long generation, String hash) {
        return new WishBuilder()
                .application(application)
                .generation(generation)
                .hash(hash)
                .deleted(false)
                .orphan(false)
                .rollback(false)
                .atOnce(false)
                .withinQuota(List.of());
    }

    public Wish {
        withinQuota = withinQuota == null ? List.of() : List.copyOf(withinQuota);
        transfers = transfers != null && transfers.isEmpty() ? null : transfers;
        if (deleted == (spec != null)) {
            throw new IllegalArgumentException("a wish has a spec exactly when it is not deleted");
        }
    }

    /** Returns a copy that records who published this version, and when. The specification's hash stays the same. */
    public Wish published(@Nullable String by, @Nullable Instant time) {
        return new WishBuilder().from(this).author(by).at(time).build();
    }

    /**
     * Returns a copy that only {@code writer} may replace without an explicit takeover; null = anybody may replace it.
     * The specification's hash stays the same.
     */
    public Wish ownedBy(@Nullable String writer) {
        return withOwner(writer);
    }

    /** Whether this is the same version as an earlier record in another form, as after sealing was turned on or off. */
    public boolean restates(Wish earlier) {
        return generation == earlier.generation && !hash.equals(earlier.hash);
    }

    public ObjectTransfers transfersOrNone() {
        return transfers == null ? ObjectTransfers.NONE : transfers;
    }

    public Optional<ApplicationSpec> wanted() {
        return Optional.ofNullable(spec);
    }
}
