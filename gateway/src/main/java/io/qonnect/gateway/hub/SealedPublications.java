package io.qonnect.gateway.hub;

import io.qonnect.client.status.progress.ChangeVerdict;
import io.qonnect.gateway.hub.ResourceContentCache.Content;
import io.qonnect.gateway.hub.ResourceStatus.Publication;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.seal.SealingStatus;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Follows the publication of resources whose values are sealed, by their writer or by the gateway. */
final class SealedPublications {
    /** The least time between attempts, so that refused resources do not flood {@code specs}. */
    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);

    private final HubContext context;

    SealedPublications(HubContext context) {
        this.context = context;
    }

    /**
     * Returns the version that Intake made of the resource as it is now, if either has sealed values. Their hashes cannot be
     * compared, so Intake's answer counts. The status keeps that answer, because events expire and a restore changes generations.
     */
    Optional<Wish> accepted(HubResource resource, Content content) {
        Publication sent = resource.status().published();
        if (sent == null || !sent.isOf(resource) || content.hash() == null) {
            return Optional.empty();
        }
        return resource.key()
                .flatMap(context::owned)
                .filter(wish -> wish.wanted()
                        .filter(spec -> (content.isSealed() || SealedSpecs.hasSealedValues(spec))
                                && content.hasSameClusters(spec))
                        .isPresent())
                .filter(wish -> wish.hash().equals(sent.sealedHash())
                        || Objects.equals(resource.status().generation(), wish.generation())
                        || isAnswer(wish, sent));
    }

    private boolean isAnswer(Wish wish, Publication sent) {
        ChangeVerdict verdict = context.model()
                .read(state -> ChangeVerdict.of(state.view(), wish.application(), sent.offset(), any -> false));
        return verdict.outcome() == ChangeVerdict.Outcome.Accepted && wish.equals(verdict.wish());
    }

    /** Whether a resource was refused for want of a key that may be there by now. */
    boolean mayHaveKeysNow(@Nullable String code, Content content, Publication sent) {
        if (code == null || !context.clock().instant().isAfter(sent.at().plus(RETRY_AFTER))) {
            return false;
        }
        Optional<SealingStatus> sealing =
                context.model().read(state -> state.view().sealing());
        return switch (code) {
            case ErrorCodes.SEALING_UNAVAILABLE ->
                sealing.filter(status -> status.problem() == null).isPresent();
            case ErrorCodes.SEALED_KEY ->
                sealing.filter(status -> status.keyIds().containsAll(content.keyIds()))
                        .isPresent();
            // the gateway sent clear values because it had not read the public key yet
            case ErrorCodes.CLEAR_SECRET ->
                sealing.filter(status -> !status.undone()).isPresent();
            default -> false;
        };
    }
}
