package io.qonnect.telemetry;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Records the processing steps of a submitted application as spans. Each step reads one record and writes other
 * records. The span is recorded when the step ends, and its {@code traceparent} is added to the written records.
 * OpenTelemetry is loaded only when an endpoint is set.
 */
public final class Traces {
    private static final List<String> ENDPOINTS =
            List.of("OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT");

    private static volatile @Nullable SpanRecorder recorder;

    private Traces() {}

    /**
     * Starts to send spans if the environment names an endpoint. Returns an error message if the settings are invalid.
     */
    public static synchronized Optional<String> start(Map<String, String> environment, String process, String version) {
        boolean wanted = ENDPOINTS.stream()
                .anyMatch(name -> !environment.getOrDefault(name, "").isBlank());
        if (!wanted || recorder != null) {
            return Optional.empty();
        }
        try {
            recorder = new SpanRecorder(environment, process, version);
            return Optional.empty();
        } catch (RuntimeException invalid) {
            return Optional.of("The OTEL_* variables cannot be used: " + invalid.getMessage());
        }
    }

    /**
     * Records a step that ends now.
     *
     * @param parent {@code traceparent} of the record that caused the step, then a space and its {@code tracestate} if
     *     it has one; null = a new trace begins
     * @return the trace context, in the same format, for the records that the step writes; {@code parent} if no
     *     endpoint is set
     */
    public static @Nullable String span(
            String name, @Nullable String parent, Instant startedAt, Map<String, String> attributes) {
        SpanRecorder started = recorder;
        return started == null ? parent : started.record(name, parent, startedAt, attributes);
    }
}
