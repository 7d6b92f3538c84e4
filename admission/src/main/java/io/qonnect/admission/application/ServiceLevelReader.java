package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.ServiceLevel;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.quantity.Amount;
import io.qonnect.kb.reading.LenientMetricValueParser;
import io.qonnect.kb.reading.ServiceReading;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Reads a component's field {@code serviceLevel}: limits on its latency and error rate, and how long they may be
 * exceeded before the component moves.
 */
final class ServiceLevelReader {
    private static final String WINDOW = "window";
    private static final List<String> FIELDS = List.of("latencyP95", "errorRate", WINDOW);
    private static final Duration DEFAULT_WINDOW = Duration.ofMinutes(5);

    /**
     * Minimum of {@code window}, the time for which a limit must be exceeded before the component moves. It must span
     * several measurements, which arrive at least 5 s apart.
     */
    private static final Duration MIN_WINDOW = Duration.ofSeconds(10);

    /** Maximum of {@code window}. It bounds memory use, because the lead keeps all measurements of that period. */
    private static final Duration MAX_WINDOW = Duration.ofHours(6);

    private final ValueChecks checks;

    ServiceLevelReader(ValueChecks checks) {
        this.checks = checks;
    }

    /** Returns the service level of a component; empty when it has none, or it is refused. */
    Optional<ServiceLevel> read(LocatedValue component) {
        return component.field("serviceLevel").filter(checks::isObject).map(this::level);
    }

    private ServiceLevel level(LocatedValue at) {
        checks.fields(at, FIELDS, List.of());
        Optional<LocatedValue> latency = at.field("latencyP95");
        Optional<LocatedValue> errors = at.field("errorRate");
        if (latency.isEmpty() && errors.isEmpty() && at.fields().stream().allMatch(f -> FIELDS.contains(f.key()))) {
            checks.add(at.problem(
                    ErrorCodes.MISSING,
                    "has no limit",
                    "a service level has latencyP95, errorRate or both",
                    "Write latencyP95: 200ms or errorRate: 1%"));
        }
        Map<String, Double> limits = new TreeMap<>();
        latency.flatMap(this::latency).ifPresent(millis -> limits.put(ServiceReading.LATENCY, millis));
        errors.flatMap(this::errorRate).ifPresent(share -> limits.put(ServiceReading.ERRORS, share));
        return new ServiceLevel(
                limits,
                at.field(WINDOW).flatMap(this::window).orElse(DEFAULT_WINDOW).toSeconds());
    }

    private Optional<Double> latency(LocatedValue at) {
        return limit(
                at,
                ServiceReading.LATENCY,
                millis -> millis > 0,
                "it must be a time above 0 with its unit, ms or s",
                "200ms");
    }

    private Optional<Double> errorRate(LocatedValue at) {
        return limit(
                at,
                ServiceReading.ERRORS,
                share -> share < 1,
                "it must be a share of at least 0 % and below 100 %, with the sign %",
                "1%");
    }

    private Optional<Double> limit(
            LocatedValue at, String metric, Predicate<Double> fits, String allowed, String example) {
        Optional<Double> parsed = LenientMetricValueParser.parse(
                        metric, at.value().asText())
                .value()
                .map(Amount::value);
        Optional<Double> limit = parsed.filter(fits);
        if (limit.isEmpty()) {
            checks.add(at.wrong(
                    parsed.isEmpty() ? ErrorCodes.UNIT : ErrorCodes.VALUE,
                    allowed,
                    "Write it like " + at.key() + ": " + example));
        }
        return limit;
    }

    private Optional<Duration> window(LocatedValue at) {
        Optional<Duration> duration = new TimeSpanReader(checks).read(at);
        if (duration.isPresent()
                && (duration.get().compareTo(MIN_WINDOW) < 0 || duration.get().compareTo(MAX_WINDOW) > 0)) {
            checks.add(at.wrong(ErrorCodes.VALUE, "it must be from 10s to 6h", "Write window: 5m, or leave it out"));
        }
        return duration;
    }
}
