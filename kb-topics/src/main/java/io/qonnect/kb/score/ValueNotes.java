package io.qonnect.kb.score;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.cluster.CarbonKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an explanation must say about a compared value besides its size.
 *
 * @param problem why the value is unknown; null = it is known
 * @param estimated the ids of the metrics in the value that are estimates
 * @param basis what those estimates were derived from, such as {@code aws eu-north-1, m5.xlarge}; null = there are none
 * @param kind what the carbon intensity in the value counts; null = not stated, or the value has no intensity
 */
public record ValueNotes(
        @Nullable String problem,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> estimated,
        @Nullable String basis,
        @Nullable CarbonKind kind) {
    public static final ValueNotes NONE = new ValueNotes(null, List.of(), null, null);

    public ValueNotes {
        estimated = estimated == null ? List.of() : List.copyOf(estimated);
    }
}
