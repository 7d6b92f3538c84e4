package io.qonnect.client.status.sources;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A source of readings with its last result and what it reaches.
 *
 * @param metrics the metrics that the source has published
 * @param clusters the clusters that its readings are about
 * @param components the components that its readings are about, as {@code namespace/application/component}
 * @param unmatched what its readings name, such as {@code region=de}, if that is no cluster or component; empty when the source reaches any
 * @param lastAt when its last reading arrived; null = not known
 * @param lastValue its newest value, such as {@code power.node 84 W}; null = none of its last readings has a value
 * @param problem why a value is missing; null = none is
 * @param ignored where declared values hide its readings, a sentence for each metric
 */
public record SourceStatus(
        String source,
        State state,
        List<String> metrics,
        List<String> clusters,
        List<String> components,
        List<String> unmatched,
        @Nullable Instant lastAt,
        @Nullable String lastValue,
        @Nullable String problem,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> ignored) {
    /** The states of a source, from best to worst. */
    public enum State {
        /** All values of the source are valid. */
        Working,
        /** The source's values are valid, but reach no cluster or component. */
        Unmatched,
        /** A value has ended, and the source has not said why. */
        Silent,
        /** The source reports a problem, or what it writes cannot be used. */
        Failing
    }

    public SourceStatus {
        metrics = List.copyOf(metrics);
        clusters = List.copyOf(clusters);
        components = List.copyOf(components);
        unmatched = List.copyOf(unmatched);
        ignored = ignored == null ? List.of() : List.copyOf(ignored);
    }

    /** Returns the clusters and components that the source reaches. */
    public List<String> reached() {
        return Stream.concat(clusters.stream(), components.stream()).toList();
    }

    /** Returns a copy without the fields that change at every poll. */
    public SourceStatus withoutVolatileFields() {
        return new SourceStatus(source, state, metrics, clusters, components, unmatched, null, null, problem, ignored);
    }
}
