package io.qonnect.gateway.hub;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.status.component.Health;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code status} of an Application resource.
 *
 * @param observedGeneration the generation of the resource that this status describes; -1 = none
 * @param serving how many components serve, such as {@code 3/4}
 * @param generation the generation of the application in Kafka; null = the application does not run as this resource
 *     specifies
 * @param published the last record sent to Kafka for the resource; null = none was sent
 * @param code the error code with which the resource is refused; null = it is not
 * @param undoneWork what the application fails to do although its components serve, one sentence each
 * @param pause null = the application is not paused
 * @param health whether the application serves its users; null = it is not in force
 * @param activity what is being done with its components; null = nothing
 * @param rollout null = the newest version is not being rolled out in waves, and was not stopped
 */
public record ResourceStatus(
        long observedGeneration,
        @Nullable String serving,
        @Nullable Long generation,
        List<Condition> conditions,
        List<Component> components,
        @Nullable Publication published,
        @Nullable String code,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> undoneWork,
        @Nullable Paused pause,
        @Nullable Served health,
        @Nullable String activity,
        @Nullable RolloutProgress rollout) {

    public static final ResourceStatus NONE =
            new ResourceStatus(-1, null, null, List.of(), List.of(), null, null, List.of(), null, null, null, null);

    /** The {@link Health} of an application or a component, as text that a later release may extend. */
    public record Served(
            String status,
            String cause,
            @Nullable Instant since,
            @Nullable String reason) {
        static Served of(Health health, int maxReasonLength) {
            Instant since = health.since();
            String reason = health.reason();
            return new Served(
                    health.status().name(),
                    health.cause().name(),
                    since == null ? null : since.truncatedTo(ChronoUnit.SECONDS),
                    reason == null ? null : SafeText.plain(reason, maxReasonLength));
        }
    }

    /** The author and the time of a pause. */
    public record Paused(@Nullable String by, Instant since) {}

    /** A condition as Kubernetes defines it. */
    public record Condition(
            String type,
            String status,
            String reason,
            String message,
            long observedGeneration,
            Instant lastTransitionTime) {
        boolean isTrue() {
            return status.equals("True");
        }
    }

    /**
     * The cluster in which a component serves, and why that cluster was chosen.
     *
     * @param copies how many copies of a spread component serve, such as {@code 498 of 500, 2 offline}; null = it is not spread
     * @param clusters the clusters in which a spread component serves; empty for sites, which may be hundreds
     */
    public record Component(
            String name,
            String state,
            @Nullable String cluster,
            @Nullable String why,
            @Nullable String health,
            @Nullable String copies,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> clusters) {
        public Component {
            clusters = clusters == null ? List.of() : List.copyOf(clusters);
        }
    }

    /** A roll-out that is not complete. */
    public record RolloutProgress(String state, int wave, int waves, String message) {}

    /**
     * The last record that was sent to {@code specs} for a resource. It lets any gateway replica distinguish a change
     * of the resource from a change that somebody else made to the application.
     *
     * @param generation the resource's generation that was sent
     * @param takeOver the value of the annotation {@link HubResource#TAKE_OVER} when the record was sent
     * @param offset {@link #WITHHELD} = nothing was sent, because the resource looks older than its application
     * @param sealedHash the hash of the version that Intake made of the record, if that version has sealed values. Nobody else can
     *     compute it, and it is of no help in guessing a value; null = not known, or the version has none
     */
    public record Publication(
            long generation,
            @Nullable String takeOver,
            long offset,
            Instant at,
            @Nullable String sealedHash) {
        static final long WITHHELD = -1;

        /** Returns this record with a note of the version that is in force for it. */
        Publication acceptedAs(Wish wish) {
            return new Publication(
                    generation,
                    takeOver,
                    offset,
                    at,
                    wish.wanted().filter(SealedSpecs::hasSealedValues).isPresent() ? wish.hash() : null);
        }

        boolean isOf(HubResource resource) {
            return generation == resource.generation() && Objects.equals(takeOver, resource.takeOver());
        }
    }

    public ResourceStatus {
        undoneWork = undoneWork == null ? List.of() : List.copyOf(undoneWork);
        conditions = conditions == null ? List.of() : List.copyOf(conditions);
        components = components == null ? List.of() : List.copyOf(components);
    }

    /** Reads a status. A status that somebody else has damaged counts as empty, and is rewritten. */
    static ResourceStatus of(JsonNode json) {
        return Json.tryRead(Json.bytes(json), ResourceStatus.class).orElse(NONE);
    }

    Optional<Condition> condition(ResourceHealth.Kind type) {
        return conditions.stream()
                .filter(condition -> condition.type().equals(type.name()))
                .findFirst();
    }

    /** Returns the condition that is true. A resource without conditions counts as Reconciling. */
    ResourceHealth.Kind kind() {
        return Stream.of(ResourceHealth.Kind.values())
                .filter(type -> condition(type).filter(Condition::isTrue).isPresent())
                .findFirst()
                .orElse(ResourceHealth.Kind.Reconciling);
    }

    /** Returns the reason of the conditions, which all have the same reason; empty = there is no condition. */
    String reason() {
        return condition(ResourceHealth.Kind.Ready).map(Condition::reason).orElse("");
    }

    /** Whether this status shows the application as Ready at the given generation in Kafka. */
    boolean wasReadyAt(long wishGeneration) {
        return Objects.equals(generation, wishGeneration)
                && condition(ResourceHealth.Kind.Ready)
                        .filter(Condition::isTrue)
                        .isPresent();
    }
}
