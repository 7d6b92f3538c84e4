package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.seal.PublicSealingKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Periodic liveness signal of an agent. An agent reports all existing nodes before its first heartbeat
 * ({@link DepartedNodeDetector}).
 *
 * @param intervalMillis time until the next heartbeat is due
 * @param apiServerReachable whether the member's API server answered since the last heartbeat
 * @param stopping true in the last heartbeat of a clean shutdown: the cluster keeps running, and another agent is
 *     expected soon
 * @param fenceMillis time after the last acknowledged heartbeat at which the cluster's watchdog stops components that
 *     must never run twice; null = the agent sees no watchdog
 * @param missingKinds kinds that this agent was asked to apply and that the API server does not serve, as
 *     {@code Widget of example.org/v1}; null = not reported
 * @param takesLinks whether the agent reads cross-cluster routes and probe targets from its command topic; false for
 *     agents of earlier releases, which are not sent such records
 * @param version version of the agent; null = too old to report it, or {@linkplain #withoutRepeatsOf left out}
 * @param unansweredSince when the last heartbeat with an answering API server was made, by the agent's clock, because compaction removes that heartbeat; null = the API server answers, never did, or the agent is too old to say
 * @param publicKey the key for which commands to this agent are sealed; null = the agent cannot open any
 * @param apiPatienceMillis for how long the API server may be silent, while the agent is heard, before the cluster is lost; 0 = the usual timeout applies
 * @param takesMeshLinks whether links under an Istio driver may have EndpointSlices and routes, which earlier agents cannot write
 */
@Value.Builder
@RecordStyle
public record Heartbeat(
        long intervalMillis,
        boolean apiServerReachable,
        boolean stopping,
        @Nullable Long fenceMillis,
        @Nullable List<String> missingKinds,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean takesLinks,
        @Nullable String version,
        @Nullable Instant unansweredSince,
        @Nullable PublicSealingKey publicKey,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long apiPatienceMillis,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean takesMeshLinks)
        implements WithHeartbeat {
    /** The interval for which the timeouts of leads and Streams are chosen. A cluster with a longer one is quiet. */
    public static final Duration USUAL_INTERVAL = Duration.ofSeconds(1);

    /** The longest interval. Measurements are reported no more often, and expire after five minutes. */
    public static final Duration MAX_INTERVAL = Duration.ofMinutes(2);

    public static final int INTERVALS_UNTIL_SUSPECTED = 3;
    public static final int INTERVALS_UNTIL_LOST = 10;

    /** Returns a builder for a running agent whose API server answers. */
    public static HeartbeatBuilder builder(long intervalMillis) {
        return new HeartbeatBuilder()
                .intervalMillis(intervalMillis)
                .apiServerReachable(true)
                .stopping(false)
                .takesLinks(false)
                .takesMeshLinks(false)
                .apiPatienceMillis(0);
    }

    @JsonIgnore
    public boolean isQuiet() {
        return intervalMillis > USUAL_INTERVAL.toMillis();
    }

    /** Returns the interval by which the timeouts of a quiet cluster count; zero = the cluster is not quiet. */
    public Duration quietInterval() {
        return isQuiet() ? Duration.ofMillis(Math.min(intervalMillis, MAX_INTERVAL.toMillis())) : Duration.ZERO;
    }

    /** Leaves the version and the key out of a quiet heartbeat, if a record that compaction keeps has the same ones. */
    public Heartbeat withoutRepeatsOf(@Nullable Heartbeat kept) {
        return isQuiet()
                        && kept != null
                        && Objects.equals(version, kept.version)
                        && Objects.equals(publicKey, kept.publicKey)
                ? withVersion(null).withPublicKey(null)
                : this;
    }

    /** Returns the next heartbeat of this cluster with what {@link #withoutRepeatsOf} has left out. */
    public Heartbeat complete(Heartbeat next) {
        return next.isQuiet() && next.version == null
                ? next.withVersion(version).withPublicKey(publicKey)
                : next;
    }
}
