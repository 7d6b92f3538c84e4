package io.qonnect.kb.application;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The waves in which a new version reaches the copies of spread components.
 *
 * @param waves how many copies of each component have the version after each wave. A last wave takes the remaining
 *     copies
 * @param soakSeconds for how long the copies of a wave must be Available before the next wave begins
 * @param maxFailures how many copies of each component may fail with the version; null = none
 */
public record RolloutSpec(
        List<Wave> waves,
        long soakSeconds,
        OnFailure onFailure,
        @Nullable Budget maxFailures) {
    /** The reaction to a copy that fails with the new version. */
    public enum OnFailure {
        /** The copies that have the version keep it, and no others get it. */
        @JsonEnumDefaultValue
        Pause,
        /** The copies that have the version go back to the last one that was rolled out completely. */
        Rollback
    }

    /** A number of copies, or a share that is rounded down. */
    public record Budget(
            int amount,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean percent) {
        public String text() {
            return amount + (percent ? "%" : "");
        }
    }

    /**
     * A number of copies, a share of all copies, or the copies in the clusters with some declared labels.
     *
     * @param amount with labels 1, which is what a release without such waves takes
     */
    public record Wave(
            int amount,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean percent,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> matchLabels) {
        /** The last wave of every roll-out, which {@link RolloutSpec#waves} does not list. */
        public static final Wave ALL = new Wave(100, true, Map.of());

        public Wave {
            matchLabels = matchLabels == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(matchLabels));
        }

        public boolean hasLabels() {
            return !matchLabels.isEmpty();
        }

        /** Returns the wave as text, such as {@code 1}, {@code 25%} or {@code ring=lab}. */
        public String text() {
            return hasLabels()
                    ? matchLabels.entrySet().stream().map(Object::toString).collect(Collectors.joining(","))
                    : amount + (percent ? "%" : "");
        }

        /** Returns the number of copies that this wave stands for, at least 1. A share is rounded up. */
        public int of(int copies) {
            return Math.max(1, Math.min(copies, percent ? (copies * amount + 99) / 100 : amount));
        }
    }

    public RolloutSpec {
        waves = List.copyOf(waves);
    }

    /**
     * Returns how many of a component's copies have the version after a wave.
     *
     * @param wave the number of the wave, from 1
     */
    public int copiesAfter(int wave, int copies) {
        return wave > waves.size()
                ? copies
                : waves.stream()
                        .limit(wave)
                        .mapToInt(earlier -> earlier.of(copies))
                        .max()
                        .orElse(0);
    }

    /** Like {@link #copiesAfter(int, int)}, for copies whose clusters have these declared labels. The first wave is never empty. */
    public int copiesAfter(int wave, List<Map<String, String>> labels) {
        if (wave > waves.size()) {
            return labels.size();
        }
        List<Integer> named = labels.stream().map(this::waveOf).toList();
        int reserved = labels.size() - Collections.frequency(named, 0);
        int total = 0;
        for (int number = 1; number <= wave; number++) {
            int own = Collections.frequency(named, number);
            reserved -= own;
            total = Math.max(
                    1,
                    Math.min(
                            labels.size() - reserved,
                            Math.max(total + own, waves.get(number - 1).of(labels.size()))));
        }
        return total;
    }

    /** Returns the first wave that selects a cluster by its declared labels, for which the cluster waits; 0 = none does. */
    public int waveOf(Map<String, String> labels) {
        return IntStream.range(0, waves.size())
                        .filter(i -> waves.get(i).hasLabels()
                                && labels.entrySet()
                                        .containsAll(waves.get(i).matchLabels().entrySet()))
                        .findFirst()
                        .orElse(-1)
                + 1;
    }

    /** Returns how many of a component's copies may fail with a version. */
    public int allowedFailures(int copies) {
        return allowedFailures(copies, copies);
    }

    /** Returns the same while only some copies have the version. A share grows with the waves, so that an early wave finds a rate that is too high. */
    public int allowedFailures(int updated, int copies) {
        if (maxFailures == null) {
            return 0;
        }
        return maxFailures.percent()
                ? Math.min(copies * maxFailures.amount(), updated * maxFailures.amount() + 99) / 100
                : maxFailures.amount();
    }
}
