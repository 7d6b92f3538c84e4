package io.qonnect.gateway.hub;

import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.RolloutStatus;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.planner.status.HealthCause;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The health of an Application resource, following the kstatus conventions that Flux and other tools read.
 *
 * @param kind the only condition that is true
 * @param reason a word in CamelCase
 */
public record ResourceHealth(Kind kind, String reason, String message) {
    static final int MAX_MESSAGE_LENGTH = 1_000;

    /** The types of conditions. */
    public enum Kind {
        /** The application serves as its spec requests. */
        Ready,
        /** The application is progressing towards Ready, and needs no help. */
        Reconciling,
        /** The application will not become Ready until something changes. */
        Stalled
    }

    public ResourceHealth {
        message = SafeText.plain(message, MAX_MESSAGE_LENGTH);
    }

    static ResourceHealth stalled(String reason, String message) {
        return new ResourceHealth(Kind.Stalled, reason, message);
    }

    /**
     * Returns the health of an application whose accepted version matches its resource.
     *
     * @param wasReady whether the application has already been Ready with this version. If so, a move or a new site takes nothing from users, and the application stays Ready while all its components serve
     */
    public static ResourceHealth of(AppStatus status, boolean wasReady) {
        Kind kind = switch (status.state()) {
            case Serving, Retiring, Scheduled -> Kind.Ready;
            case Moving, Placing -> wasReady && status.serving() == status.components() ? Kind.Ready : Kind.Reconciling;
            case Accepted, FailingOver, Deleting, Deleted -> Kind.Reconciling;
            case Stalled, Pending, Partial, NotAvailable, Disconnected -> Kind.Stalled;
        };
        String serving = status.serving() + " of " + status.components() + " components serve";
        Optional<RolloutStatus> rollout = Optional.ofNullable(status.rollout());
        // a copy that fails beside others often recovers by itself, but a roll-out that has stopped does not
        boolean mayRecover = status.state() == AppState.Stalled
                && status.health().cause() == HealthCause.CopiesFail
                && rollout.filter(RolloutStatus::isStalled).isEmpty();
        Stream<String> wave =
                rollout.filter(one -> one.state() == Rollout.State.Progressing).map(RolloutStatus::describe).stream();
        return new ResourceHealth(
                kind,
                mayRecover ? HealthCause.CopiesFail.name() : status.state().name(),
                Stream.of(Stream.of(serving), wave, status.troubles().stream())
                        .flatMap(sentences -> sentences)
                        .collect(Collectors.joining("; ")));
    }

    /**
     * Returns the three conditions of a resource. Each condition keeps its transition time while its value is
     * unchanged.
     */
    public List<ResourceStatus.Condition> conditions(long generation, ResourceStatus before, Instant now) {
        return Stream.of(Kind.values())
                .map(type -> {
                    boolean holds = type == kind;
                    Instant since = before.condition(type)
                            .filter(old -> old.isTrue() == holds)
                            .map(ResourceStatus.Condition::lastTransitionTime)
                            .orElse(now.truncatedTo(ChronoUnit.SECONDS));
                    return new ResourceStatus.Condition(
                            type.name(),
                            holds ? "True" : "False",
                            reason,
                            holds || type == Kind.Ready ? message : "",
                            generation,
                            since);
                })
                .toList();
    }
}
