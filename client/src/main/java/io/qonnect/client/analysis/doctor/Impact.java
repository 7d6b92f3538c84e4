package io.qonnect.client.analysis.doctor;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a finding about an outage, for a reader who has only seconds.
 *
 * @param title what happened, in a few words
 * @param cause why it happened, or what follows from it, as a sentence; null = the victims say it
 * @param victims all components that are down because of it
 * @param recovered how many components serve again in other clusters
 * @param longestWaitSeconds the longest time for which one of the recovered components was down; null = not known
 * @param options the ways out, if the action names several; each helps by itself
 */
public record Impact(
        String title,
        @Nullable String cause,
        List<Victim> victims,
        int recovered,
        @Nullable Double longestWaitSeconds,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> options) {
    public Impact {
        victims = List.copyOf(victims);
        options = List.copyOf(options);
    }

    /**
     * A component that is down.
     *
     * @param since null = not known
     * @param why why it does not serve yet, as a clause
     * @param inDoubt whether the component may still serve, because its cluster is only silent
     */
    public record Victim(
            AppKey application,
            String component,
            @Nullable Instant since,
            String why,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean inDoubt) {}

    /** Returns the impact of a fault that has taken no component down. */
    static Impact withoutVictims(String title, String cause) {
        return new Impact(title, cause, List.of(), 0, null, List.of());
    }
}
