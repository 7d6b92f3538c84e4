package io.qonnect.kb.link;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The fields that a cluster declares for the load balancers by which other clusters reach its pods.
 *
 * @param annotations annotations of each such Service, by which clouds choose an internal or an external address
 * @param className its {@code loadBalancerClass}; null = the cluster's default
 * @param sourceRanges the addresses that may connect; empty = anybody
 */
public record LoadBalancerSettings(
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> annotations,
        @JsonProperty("class") @Nullable String className,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> sourceRanges) {
    public static final LoadBalancerSettings NONE = new LoadBalancerSettings(Map.of(), null, List.of());

    /** The syntax rule for a {@code loadBalancerClass} and for an annotation key, as worded in error messages. */
    public static final String NAME_RULE = "it must be a name with an optional prefix, such as example.com/internal";

    /** The rule for a source range, as worded in error messages. */
    public static final String RANGE_RULE = "it must be an address with a prefix length, such as 203.0.113.0/24";

    private static final Pattern NAME =
            Pattern.compile("([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-\\w.]{0,61}[A-Za-z0-9])?");

    public LoadBalancerSettings {
        annotations = annotations == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(annotations));
        sourceRanges = sourceRanges == null ? List.of() : List.copyOf(sourceRanges);
    }

    /** Whether Kubernetes accepts the text as a {@code loadBalancerClass} or as an annotation key. */
    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    /** Whether the source ranges block any client address. */
    public boolean limitsSources() {
        return !sourceRanges.isEmpty()
                && AddressRange.coveringAFamily(sourceRanges).isEmpty();
    }
}
