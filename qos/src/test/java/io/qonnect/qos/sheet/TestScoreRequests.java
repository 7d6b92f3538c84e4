package io.qonnect.qos.sheet;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;

/** Creates a {@link ScoreRequest} without the values that most tests do not need. */
public final class TestScoreRequests {
    private TestScoreRequests() {}

    /**
     * Creates a request without a current time. Use this only if no cluster has values that vary over time, such as
     * hourly prices.
     */
    public static ScoreRequest request(
            AppKey application,
            long generation,
            ApplicationSpec spec,
            Collection<ClusterProfile> profiles,
            long profileOffset,
            Map<String, Set<String>> present,
            Map<String, Set<String>> full) {
        return new ScoreRequest(
                application,
                generation,
                spec,
                profiles,
                profileOffset,
                present,
                full,
                ScoringTimeContext.at(Instant.EPOCH),
                Map.of(),
                Map.of());
    }
}
