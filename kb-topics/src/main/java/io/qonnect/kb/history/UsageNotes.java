package io.qonnect.kb.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a reader must know to judge the amounts of a period. A quantity is {@code money}, {@code energy} or {@code carbon}.
 *
 * @param estimated by quantity, the clusters whose value rested on an estimate or on an assumed power
 * @param stale by quantity, the clusters whose last known value was used after its source fell silent
 * @param leftElastic the first clusters that components have left, and that can remove nodes
 * @param leftInelastic the first clusters that components have left, and that keep their nodes
 * @param fixedEstimated the quantities for which a candidate for the best fixed cluster had an estimated value
 * @param fixedIncomplete the quantities of which a part was not compared with fixed clusters
 * @param passedOver clusters that cannot be the best fixed cluster, because they were candidates for only a part of the time
 * @param spread whether spread components are among the amounts. They are not compared with fixed clusters
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record UsageNotes(
        Map<String, Set<String>> estimated,
        Map<String, Set<String>> stale,
        Set<String> leftElastic,
        Set<String> leftInelastic,
        Set<String> fixedEstimated,
        Set<String> fixedIncomplete,
        Set<String> passedOver,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean spread) {
    public static final UsageNotes NONE =
            new UsageNotes(Map.of(), Map.of(), Set.of(), Set.of(), Set.of(), Set.of(), Set.of(), false);

    public UsageNotes {
        estimated = estimated == null ? Map.of() : union(Map.of(), estimated);
        stale = stale == null ? Map.of() : union(Map.of(), stale);
        leftElastic = sorted(leftElastic);
        leftInelastic = sorted(leftInelastic);
        fixedEstimated = sorted(fixedEstimated);
        fixedIncomplete = sorted(fixedIncomplete);
        passedOver = sorted(passedOver);
    }

    /** Returns notes that only tell what the comparison with fixed clusters leaves out. */
    public static UsageNotes ofFixedClusters(Set<String> incomplete, Set<String> passedOver) {
        return new UsageNotes(Map.of(), Map.of(), Set.of(), Set.of(), Set.of(), incomplete, passedOver, false);
    }

    public UsageNotes plus(UsageNotes other) {
        if (other.equals(NONE) || other.equals(this)) {
            return this;
        }
        return new UsageNotes(
                union(estimated, other.estimated),
                union(stale, other.stale),
                union(leftElastic, other.leftElastic),
                union(leftInelastic, other.leftInelastic),
                union(fixedEstimated, other.fixedEstimated),
                union(fixedIncomplete, other.fixedIncomplete),
                union(passedOver, other.passedOver),
                spread || other.spread);
    }

    /** Returns, for each quantity, the clusters that either map names. */
    public static Map<String, Set<String>> union(Map<String, Set<String>> one, Map<String, Set<String>> other) {
        if (other.isEmpty()) {
            return one;
        }
        Map<String, Set<String>> all = new TreeMap<>(one);
        other.forEach((quantity, clusters) -> all.merge(quantity, sorted(clusters), UsageNotes::union));
        return Collections.unmodifiableMap(all);
    }

    private static Set<String> union(Set<String> one, Set<String> other) {
        return sorted(Stream.concat(one.stream(), other.stream()).toList());
    }

    private static Set<String> sorted(@Nullable Collection<String> names) {
        if (names == null) {
            return Set.of();
        }
        return names.size() <= 1 ? Set.copyOf(names) : Collections.unmodifiableSet(new TreeSet<>(names));
    }
}
