package io.qonnect.kb.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How a container ended when it last failed.
 *
 * @param code its exit code
 * @param reason the kubelet's word, such as {@code Error} or {@code OOMKilled}
 * @param at when it ended; null = not known
 * @param previous whether the kubelet keeps this run as the previous one, so that its log needs {@code --previous}
 * @param lastWords the end of its termination message, with line breaks; null = it left none, or the report has no room
 */
public record ContainerExit(
        int code,
        String reason,
        @Nullable Instant at,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean previous,
        @Nullable String lastWords) {
    public ContainerExit {
        reason = ReportedText.name(reason);
        lastWords = ReportedText.tail(lastWords);
    }

    public ContainerExit withLastWords(@Nullable String words) {
        return new ContainerExit(code, reason, at, previous, words);
    }
}
