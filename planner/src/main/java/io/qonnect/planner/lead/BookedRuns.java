package io.qonnect.planner.lead;

import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.start.Booking;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The runs that wait or go on, by the newest decisions. A new lead therefore knows the same bookings. */
final class BookedRuns {
    private final Map<AppKey, AppState> applications = new TreeMap<>();

    void follow(AppState state, @Nullable Decision decision) {
        applications.compute(
                state.key, (key, old) -> decision == null || decision.runs().isEmpty() ? null : state);
    }

    Stream<Booking> ofOthers(AppKey application) {
        return applications.values().stream()
                .filter(state -> !state.key.equals(application))
                .flatMap(state -> Stream.ofNullable(state.decision)
                        .flatMap(decision -> decision.runs().entrySet().stream()
                                .flatMap(run -> Booking.of(
                                        run.getValue(), decision.choice(run.getKey()), state.pods.named(run.getKey()))
                                        .stream())));
    }
}
