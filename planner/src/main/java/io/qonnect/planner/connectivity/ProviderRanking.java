package io.qonnect.planner.connectivity;

import io.qonnect.kb.record.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the clusters in which a spread component serves, for the callers in one cluster: the caller's own cluster, then
 * the nearest. A hash of both names decides between equally near clusters, so that callers are divided among them.
 */
public final class ProviderRanking {
    private ProviderRanking() {}

    /**
     * Returns the order of provider clusters, best first.
     *
     * @param millis returns the round-trip time from the caller to a cluster; null = unknown
     */
    public static Comparator<String> from(String caller, Function<String, @Nullable Double> millis) {
        return Comparator.comparing((String provider) -> !provider.equals(caller))
                .thenComparingDouble(provider -> Objects.requireNonNullElse(millis.apply(provider), Double.MAX_VALUE))
                .thenComparing(provider -> Sha256.hex((caller + "/" + provider).getBytes(StandardCharsets.UTF_8)));
    }
}
