package io.qonnect.gateway.hub;

import io.qonnect.admission.change.OwnerRelease;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.status.component.Activity;
import io.qonnect.client.status.component.SpreadStatus;
import io.qonnect.client.status.progress.ChangeVerdict;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.Visibility;
import io.qonnect.gateway.model.CurrentFederationState;
import io.qonnect.gateway.model.VisibleApplication;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.AuthorNameSanitizer;
import io.qonnect.kb.record.DeadLetter;
import io.qonnect.kb.tenant.TenantResolver;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of publishing a resource to Kafka.
 *
 * @param inForce the application's status, if the application's current version matches the resource; else null
 * @param publishAgain whether publishing again could have a different result
 * @param code the error code of a refusal; null = the resource is not refused
 */
record PublicationState(
        ResourceHealth health,
        @Nullable AppStatus inForce,
        List<ResourceStatus.Component> components,
        boolean publishAgain,
        @Nullable String code) {
    static final String PUBLISHED = "Published";
    static final String REFUSED = "Refused";

    /** The maximum number of components that a status lists, so that it cannot exceed etcd's size limit. */
    private static final int MAX_COMPONENTS = 100;

    private static final int MAX_REASON_LENGTH = 300;

    /**
     * The minimum time before the same generation of a resource is published again, so that refused resources do not
     * flood the {@code specs} topic.
     */
    private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

    /**
     * How long a published spec may stay neither accepted nor refused before it is published again, in case Kafka has
     * lost the record.
     */
    static final Duration LOST_AFTER = Duration.ofMinutes(10);

    static PublicationState of(ResourceHealth health) {
        return new PublicationState(health, null, List.of(), false, null);
    }

    static PublicationState invalid(List<Problem> problems) {
        return new PublicationState(
                ResourceHealth.stalled(
                        "Invalid", problems.stream().map(Problem::sentence).collect(Collectors.joining(" "))),
                null,
                List.of(),
                false,
                problems.get(0).code());
    }

    static PublicationState refused(DeadLetter refusal, boolean publishAgain) {
        return new PublicationState(
                ResourceHealth.stalled(REFUSED, String.join(" ", refusal.problems())),
                null,
                List.of(),
                publishAgain,
                refusal.code());
    }

    /** Returns the state of a resource whose application has the version that the resource asks for. */
    static PublicationState inForce(FederationView view, VisibleApplication entry, boolean wasReady) {
        return new PublicationState(
                ResourceHealth.of(entry.status(), wasReady),
                entry.status(),
                components(view, entry.status().application(), entry),
                false,
                null);
    }

    private static PublicationState waiting(boolean publishAgain) {
        return new PublicationState(
                new ResourceHealth(
                        ResourceHealth.Kind.Reconciling,
                        PUBLISHED,
                        "Kafka has the change, and Streams has not accepted it yet"),
                null,
                List.of(),
                publishAgain,
                null);
    }

    /**
     * Determines whether the spec last sent to Kafka for a resource is current, still waiting, refused, or replaced by
     * another change.
     *
     * @param author has the owner name that this gateway puts on the applications it publishes, such as {@code hub/prod}
     * @param hash the hash that the resource's application has once it is accepted
     * @param before the resource's current status
     * @param sent the record last sent for the resource
     */
    static PublicationState of(
            CurrentFederationState state,
            AppKey key,
            ChangeAuthor author,
            String hash,
            ResourceStatus before,
            ResourceStatus.Publication sent,
            Instant now) {
        FederationView view = state.view();
        Wish wish = view.wishes().get(key);
        VisibleApplication entry =
                state.application(key, Visibility.only(key.namespace())).orElse(null);
        boolean owned = wish != null && author.owner().equals(wish.owner());
        if (wish != null && entry != null && owned && wish.hash().equals(hash)) {
            return inForce(view, entry, before.wasReadyAt(wish.generation()));
        }
        // only operators change limits, so a retry for them cannot flood the topic and need not wait
        boolean mayDiffer = TenantResolver.lastChange(view.tenants(), key.namespace()) > sent.offset()
                || (now.isAfter(sent.at().plus(RETRY_AFTER)) && hasChangedSince(view, key.namespace(), sent.offset()));
        ChangeVerdict verdict = ChangeVerdict.of(view, key, sent.offset(), any -> false);
        return switch (verdict.outcome()) {
            case Refused -> refused(Objects.requireNonNull(verdict.refusal()), mayDiffer);
            // an accepted version differs from the resource only if the tenant's clusters have changed since
            case Waiting, Accepted -> waiting(mayDiffer || now.isAfter(sent.at().plus(LOST_AFTER)));
            case Replaced -> replaced(Objects.requireNonNull(wish), author, hash, sent);
        };
    }

    /** Returns the state of a resource whose application has changed after the resource was published. */
    private static PublicationState replaced(
            Wish wish, ChangeAuthor author, String hash, ResourceStatus.Publication sent) {
        boolean byThisHub = author.wrote(wish);
        if (byThisHub
                && OwnerRelease.isReleased(wish)
                && (wish.hash().equals(hash) || wish.hash().equals(sent.sealedHash()))) {
            return waiting(true); // the resource was missing for a while
        }
        String retryHint =
                ". To publish this resource again, give its annotation " + HubResource.TAKE_OVER + " a new value.";
        if (!byThisHub) {
            return of(ResourceHealth.stalled(
                    "TakenOver",
                    "The application was " + (wish.deleted() ? "deleted" : "taken over")
                            + AuthorNameSanitizer.by(wish.author()) + " in generation " + wish.generation()
                            + retryHint));
        }
        return of(ResourceHealth.stalled(
                "Superseded",
                "Kafka has a newer " + (wish.deleted() ? "deletion" : "version") + " from this hub, generation "
                        + wish.generation() + ", as after a restore of the hub"
                        + (sent.offset() == ResourceStatus.Publication.WITHHELD
                                ? ", and this resource would delete PVCs of it"
                                : "")
                        + retryHint));
    }

    /**
     * Returns whether any application of the namespace has changed after the given offset of the
     * {@code specs} topic. A refused spec is then worth sending again, for example because quota was freed.
     */
    private static boolean hasChangedSince(FederationView view, String namespace, long offset) {
        return TenantLimitPredictor.wishesOf(view, namespace).anyMatch(wish -> wish.generation() > offset);
    }

    private static List<ResourceStatus.Component> components(
            FederationView view, AppKey key, VisibleApplication entry) {
        List<ClusterChoice> choices =
                view.decisionState().decision(key).map(Decision::choices).orElse(List.of());
        return entry.components().stream()
                .limit(MAX_COMPONENTS)
                .map(component -> new ResourceStatus.Component(
                        component.component(),
                        component.state().name(),
                        component.cluster(),
                        Optional.ofNullable(component.pending())
                                .or(() -> choices.stream()
                                        .filter(choice -> choice.component().equals(component.component()))
                                        .flatMap(choice -> choice.why().stream())
                                        .findFirst())
                                .map(why -> SafeText.plain(why, MAX_REASON_LENGTH))
                                .orElse(null),
                        component.health().label(),
                        Optional.ofNullable(component.spread())
                                .map(SpreadStatus::text)
                                .orElse(null),
                        Optional.ofNullable(component.spread())
                                .map(SpreadStatus::clusters)
                                .orElse(List.of())))
                .toList();
    }

    PublicationState withHealth(ResourceHealth other) {
        return new PublicationState(other, inForce, components, publishAgain, code);
    }

    /** Returns the {@code status} to write to a resource that is in this state. */
    ResourceStatus status(HubResource resource, ResourceStatus.@Nullable Publication sent, Instant now) {
        return new ResourceStatus(
                resource.generation(),
                inForce == null ? null : inForce.serving() + "/" + inForce.components(),
                inForce == null ? null : inForce.generation(),
                health.conditions(resource.generation(), resource.status(), now),
                components,
                sent,
                code,
                inForce == null
                        ? List.of()
                        : inForce.undoneWork().stream()
                                .limit(MAX_COMPONENTS)
                                .map(work -> SafeText.plain(work.sentence(), MAX_REASON_LENGTH))
                                .toList(),
                Optional.ofNullable(inForce)
                        .map(AppStatus::pause)
                        .map(pause -> new ResourceStatus.Paused(
                                pause.author(), pause.since().truncatedTo(ChronoUnit.SECONDS)))
                        .orElse(null),
                inForce == null ? null : ResourceStatus.Served.of(inForce.health(), MAX_REASON_LENGTH),
                inForce == null || inForce.activity() == Activity.None
                        ? null
                        : inForce.activity().name(),
                Optional.ofNullable(inForce)
                        .map(AppStatus::rollout)
                        .filter(rollout -> rollout.state() != Rollout.State.Complete)
                        .map(rollout -> new ResourceStatus.RolloutProgress(
                                rollout.state().name(),
                                rollout.wave(),
                                rollout.waves(),
                                SafeText.plain(rollout.describe(), ResourceHealth.MAX_MESSAGE_LENGTH)))
                        .orElse(null));
    }
}
