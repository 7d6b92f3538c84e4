package io.qonnect.telemetry;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends spans by OTLP over HTTP, in the background and once more when the process ends. */
final class SpanRecorder {
    private final Tracer tracer;

    /** @param environment has OpenTelemetry's own variables, which override the defaults here */
    SpanRecorder(Map<String, String> environment, String process, String version) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "otel.service.name", "qonnect-" + process,
                "otel.exporter.otlp.protocol", "http/protobuf",
                "otel.exporter.otlp.timeout", "3s",
                "otel.bsp.schedule.delay", "1s",
                "otel.metrics.exporter", "none",
                "otel.logs.exporter", "none"));
        environment.forEach((name, value) -> {
            if (name.startsWith("OTEL_")) {
                settings.put(name.toLowerCase(Locale.ROOT).replace('_', '.'), value);
            }
        });
        tracer = AutoConfiguredOpenTelemetrySdk.builder()
                .addPropertiesSupplier(() -> settings)
                .build()
                .getOpenTelemetrySdk()
                .getTracer("io.qonnect", version);
    }

    @Nullable
    String record(String name, @Nullable String parent, Instant begun, Map<String, String> attributes) {
        SpanBuilder builder = tracer.spanBuilder(name).setStartTimestamp(begun).setParent(context(parent));
        attributes.forEach((key, value) -> builder.setAttribute("qonnect." + key, value));
        Span span = builder.startSpan();
        span.end(Instant.now());
        SpanContext own = span.getSpanContext();
        return own.isValid()
                ? String.join(
                        "-",
                        "00",
                        own.getTraceId(),
                        own.getSpanId(),
                        own.getTraceFlags().asHex())
                : parent;
    }

    private static Context context(@Nullable String traceparent) {
        if (traceparent == null) {
            return Context.root();
        }
        String[] parts = traceparent.split("-", -1);
        return Context.root()
                .with(Span.wrap(SpanContext.createFromRemoteParent(
                        parts[1], parts[2], TraceFlags.fromHex(parts[3], 0), TraceState.getDefault())));
    }
}
