package io.qonnect.planner.servicelevel;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ServiceLevel;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.reading.ServiceReading;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the recent service-level measurements, such as response times, of one application's components. Measurements
 * count only while a component serves its newest version from a single cluster. Any new command for the component
 * discards its earlier measurements.
 */
public final class ServiceReadings {
    private final Map<String, CopyReadings> components = new HashMap<>();

    private record CopyReadings(String cluster, Stamp stamp, Map<String, ReadingWindow> windows) {
        boolean isOf(Copy copy) {
            return cluster.equals(copy.cluster()) && stamp.equals(copy.stamp());
        }
    }

    /**
     * Returns the only copy of a component, if it serves the given generation; null = the component is starting or
     * moving.
     */
    public static @Nullable Copy settled(Decision decision, String component, long generation) {
        List<Copy> running = decision.copiesOf(component).stream()
                .filter(copy -> copy.state() != CopyState.Retired)
                .toList();
        ClusterChoice choice = decision.choice(component);
        if (running.size() != 1 || choice == null) {
            return null;
        }
        Copy copy = running.get(0);
        return copy.state() == CopyState.Serving
                        && copy.generation() == generation
                        && copy.cluster().equals(choice.cluster())
                ? copy
                : null;
    }

    /**
     * Adds a measurement if the application spec sets a limit for its metric. Returns whether the verdict on that limit
     * changed, in which case the application must be planned again.
     */
    public boolean add(ServiceReading reading, Wish wish, Decision decision, long nanos) {
        String name = reading.component().component();
        ServiceLevel level = wish.wanted()
                .flatMap(spec -> spec.component(name))
                .map(ComponentSpec::serviceLevel)
                .orElse(null);
        Copy copy = level == null ? null : settled(decision, name, wish.generation());
        if (level == null || copy == null) {
            components.remove(name);
            return false;
        }
        Double limit = level.limits().get(reading.metric());
        if (limit == null || (reading.cluster() != null && !reading.cluster().equals(copy.cluster()))) {
            return false;
        }
        return components
                .compute(
                        name,
                        (n, known) -> known != null && known.isOf(copy)
                                ? known
                                : new CopyReadings(copy.cluster(), copy.stamp(), new TreeMap<>()))
                .windows()
                .computeIfAbsent(reading.metric(), metric -> new ReadingWindow(limit, level.windowSeconds()))
                .add(reading.value(), reading.validSeconds(), nanos);
    }

    /** Evaluates a copy's readings against the service level. Metrics whose newest reading has expired are left out. */
    public ServiceLevelWindowResult of(Copy copy, long nanos) {
        Map<String, ServiceLevelWindowResult.Result> results = new TreeMap<>();
        CopyReadings known = components.get(copy.component());
        if (known != null && known.isOf(copy)) {
            known.windows().forEach((metric, window) -> {
                if (window.isCurrent(nanos)) {
                    results.put(metric, new ServiceLevelWindowResult.Result(window.verdict(nanos), window.median()));
                }
            });
        }
        return new ServiceLevelWindowResult(results);
    }

    /** Discards all measurements, so that a full time window must pass before any component is judged again. */
    public void clear() {
        components.clear();
    }
}
