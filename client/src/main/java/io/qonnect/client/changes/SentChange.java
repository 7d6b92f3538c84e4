package io.qonnect.client.changes;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.status.progress.ChangeVerdict;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.EventReasons;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change that Kafka has stored.
 *
 * @param offset the offset of its record in {@code specs}
 * @param at when it was sent
 */
public record SentChange(ChangeRequest request, long offset, Instant at) {
    /** Allows for the difference between the clocks of the sender and of Streams. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    /** Returns Intake's verdict, as far as a view shows it. */
    public ChangeVerdict verdict(FederationView view) {
        return ChangeVerdict.of(view, request.key(), offset, wish -> isAskedFor(view, wish));
    }

    /** Whether only an event may tell that the change is accepted, so that the view for {@link #verdict} needs that topic. */
    public boolean needsEvents(FederationView before, AdmissionResult admitted) {
        Optional<Wish> current = Optional.ofNullable(before.wishes().get(request.key()));
        boolean sealed = Stream.concat(Stream.ofNullable(request.spec()), current.flatMap(Wish::wanted).stream())
                .anyMatch(SealedSpecs::hasSealedValues);
        // an earlier release of Streams calls every version with an equal hash unchanged
        return sealed
                || (admitted.noEffect() == null
                        && current.filter(wish ->
                                        wish.hash().equals(admitted.wish().hash()))
                                .isPresent());
    }

    private boolean isAskedFor(FederationView view, Wish stored) {
        ApplicationSpec spec = request.spec();
        if (spec == null) {
            return request.kind() == ChangeRequest.Kind.Release
                    ? stored.deleted()
                            || !Objects.equals(stored.owner(), request.headers().owner())
                    : stored.deleted();
        }
        if (SealedSpecs.hasSealedValues(spec)) {
            // the digest of a value does not prove that its ciphertext opens
            return false;
        }
        Wish asked = TenantLimitPredictor.accepted(view, new Application(request.key(), spec))
                .wish(offset)
                .published(request.headers().author(), at)
                .ownedBy(request.headers().owner());
        return ChangeAdmission.isSameVersion(stored, asked)
                || (stored.hash().equals(asked.hash())
                        && stored.wanted()
                                .filter(kept -> kept.movesByHand().equals(spec.movesByHand()))
                                .isPresent()
                        && wasCalledUnchanged(view));
    }

    /** Whether Intake has said that nothing changes. An earlier release of Streams says so for every equal hash. */
    private boolean wasCalledUnchanged(FederationView view) {
        return view.events().stream()
                .anyMatch(event -> event.reason().equals(EventReasons.SPEC_UNCHANGED)
                        && request.key().toString().equals(event.application())
                        && event.at().isAfter(at.minus(CLOCK_SKEW)));
    }
}
