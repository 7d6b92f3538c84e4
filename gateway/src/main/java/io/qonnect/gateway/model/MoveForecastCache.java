package io.qonnect.gateway.model;

import io.qonnect.client.analysis.whatif.MoveForecast;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The recent forecasts of moves, so that viewers and the views of one application share a dry run. A forecast is made again at once when its application or a cluster changes, and after a short time for new readings. Thread safe. */
public final class MoveForecastCache {
    private static final Duration KEPT = Duration.ofSeconds(30);

    private final Map<AppKey, Made> forecasts = new ConcurrentHashMap<>();

    /** A forecast with the inputs whose change outdates it. */
    private record Made(Instant at, List<?> basis, MoveForecast forecast) {}

    /** Returns what {@link MoveForecast#of} returns, or returned a moment ago. */
    public MoveForecast of(DryRunSnapshot state, AppKey application, Instant now) {
        forecasts
                .values()
                .removeIf(made -> Duration.between(made.at(), now).abs().compareTo(KEPT) >= 0);
        List<?> basis = basisOf(state, application);
        Made made = forecasts.get(application);
        if (made == null || !made.basis().equals(basis)) {
            made = new Made(now, basis, MoveForecast.of(state, application, now));
            forecasts.put(application, made);
        }
        return made.forecast();
    }

    private static List<?> basisOf(DryRunSnapshot state, AppKey application) {
        DryRunInput input = state.situation();
        return List.of(
                state.complete(),
                Optional.ofNullable(input.wishes().get(application)).map(Wish::generation),
                Optional.ofNullable(input.decisions().get(application)).map(Decision::stamp),
                input.clusters().values().stream()
                        .map(cluster -> Arrays.asList(
                                cluster.registration(),
                                Optional.ofNullable(cluster.profile()).map(ClusterProfile::withoutVolatileFields)))
                        .toList());
    }
}
