package io.qonnect.client.status.progress;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.DeadLetter;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Intake's answer to a record in {@code specs}, as far as a view shows.
 *
 * @param wish the application's current version; null = it has none
 * @param refusal null unless the record was refused
 */
public record ChangeVerdict(
        Outcome outcome, @Nullable Wish wish, @Nullable DeadLetter refusal) {
    /** The answers to "was it accepted?". */
    public enum Outcome {
        /** The view shows no answer yet. */
        Waiting,
        /** The current version is the one that the record asked for, whether or not the record created it. */
        Accepted,
        Refused,
        /** A later record has changed the application. */
        Replaced
    }

    /**
     * Returns the verdict on the record at an offset.
     *
     * @param isAskedFor tests whether a version is what the record asked for. A record that changes nothing creates no generation. For sealed values the test may fail, since Intake then names the generation
     */
    public static ChangeVerdict of(FederationView view, AppKey key, long offset, Predicate<Wish> isAskedFor) {
        Wish wish = view.wishes().get(key);
        // after a restore into a new Kafka, the offset that a hub remembers may be that of another application's record
        Optional<DeadLetter> refusal = view.refusedSpec(offset)
                .filter(letter -> letter.key() == null || key.toString().equals(letter.key()));
        if (refusal.isPresent()) {
            return new ChangeVerdict(Outcome.Refused, wish, refusal.get());
        }
        if (wish != null
                && (wish.generation() == view.unchangedGeneration(key, offset).orElse(offset)
                        || isAskedFor.test(wish))) {
            return new ChangeVerdict(Outcome.Accepted, wish, null);
        }
        return new ChangeVerdict(
                wish != null && wish.generation() > offset ? Outcome.Replaced : Outcome.Waiting, wish, null);
    }
}
