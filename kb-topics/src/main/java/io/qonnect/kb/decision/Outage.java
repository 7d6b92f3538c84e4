package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The last time during which no copy served a component that had served before. The lead records it in the decision,
 * because heartbeats and earlier decisions are deleted from their topics.
 *
 * @param cluster the cluster that served the component before
 * @param lost whether that cluster was lost; false = the lead stopped the copy, as it does to move an exclusive
 *     component
 * @param since when the lost cluster was last heard, by the broker's clock, or when the lead stopped the copy
 * @param until when a copy served again; null = none does yet
 * @param servedIn the cluster of that copy; null = none serves yet
 */
public record Outage(
        String cluster,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean lost,
        Instant since,
        @Nullable Instant until,
        @Nullable String servedIn) {
    /** Returns the outage as ended by a copy that serves in a cluster. */
    public Outage endedAt(Instant at, String in) {
        return new Outage(cluster, lost, since, at.isBefore(since) ? since : at, in);
    }
}
