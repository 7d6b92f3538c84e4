package io.qonnect.client.store.versions;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.record.AuthorNameSanitizer;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An accepted version of an application, without its content.
 *
 * @param generation its offset in {@code specs}
 * @param at when it was published; null = not known
 * @param author who published it; null = not specified
 * @param deleted whether it is a deletion
 * @param hash hash of the content. The hash is left out of JSON, because it would let a reader test guesses of Secret
 *     values
 */
public record ApplicationVersionMetadata(
        long generation,
        @Nullable Instant at,
        @Nullable String author,
        boolean deleted,
        @JsonIgnore String hash) {

    static ApplicationVersionMetadata of(Wish wish) {
        return new ApplicationVersionMetadata(
                wish.generation(), wish.at(), AuthorNameSanitizer.of(wish.author()), wish.deleted(), wish.hash());
    }
}
