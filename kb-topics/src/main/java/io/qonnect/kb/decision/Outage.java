package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A time during which no copy served a component that had served before. The lead records outages in its decisions,
 * because heartbeats and earlier decisions are deleted from their topics.
 *
 * @param component name of the component
 * @param cluster the cluster that served the component before
 * @param lost whether that cluster was lost; false = the lead stopped the copy, as it does to move an exclusive
 *     component
 * @param since when the lost cluster last showed that it works, by the broker's clock, or when the lead stopped the copy
 * @param until when the copy that serves again had its first ready pod; null = none does yet
 * @param servedIn the cluster of that copy; null = none serves yet
 */
public record Outage(
        String component,
        String cluster,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean lost,
        Instant since,
        @Nullable Instant until,
        @Nullable String servedIn) {
    /** How long decisions list an outage after its end, at least. */
    public static final Duration LISTED_FOR = Duration.ofHours(1);

    /** Returns the outage as ended by a copy that serves in a cluster. */
    public Outage endedAt(Instant at, String in) {
        return new Outage(component, cluster, lost, since, at.isBefore(since) ? since : at, in);
    }

    /** Returns how long users waited, in seconds; null = they still wait. */
    public @Nullable Double waitedSeconds() {
        return until == null ? null : Duration.between(since, until).toMillis() / 1000.0;
    }
}
