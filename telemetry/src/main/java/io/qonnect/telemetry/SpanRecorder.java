package io.qonnect.telemetry;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends spans by OTLP over HTTP, in the background and once more when the process ends. */
final class SpanRecorder {
    private static final String TRACEPARENT = "traceparent";
    private static final String TRACESTATE = "tracestate";

    /** The {@code tracestate} that marks a trace begun by a process without an OTLP endpoint. */
    private static final String UNRECORDED = " qonnect=unrecorded";

    private final Tracer tracer;

    /**
     * Creates a recorder.
     *
     * @param environment contains OpenTelemetry's own variables, which override the defaults here
     */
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
    String record(String name, @Nullable String parent, Instant startedAt, Map<String, String> attributes) {
        SpanBuilder builder =
                tracer.spanBuilder(name).setStartTimestamp(startedAt).setParent(context(parent));
        attributes.forEach((key, value) -> builder.setAttribute("qonnect." + key, value));
        Span span = builder.startSpan();
        span.end(Instant.now());
        Map<String, String> headers = new HashMap<>();
        W3CTraceContextPropagator.getInstance()
                .inject(Context.root().with(span), headers, (ignored, header, value) -> headers.put(header, value));
        String traceparent = headers.get(TRACEPARENT);
        String state = headers.get(TRACESTATE);
        return traceparent == null ? parent : state == null ? traceparent : traceparent + " " + state;
    }

    /**
     * Returns the parent context for a span. If the trace is missing or marked as unrecorded, the result is the root
     * context, so that the sampler treats the span as the start of a new trace.
     */
    private static Context context(@Nullable String trace) {
        if (trace == null || trace.endsWith(UNRECORDED)) {
            return Context.root();
        }
        return W3CTraceContextPropagator.getInstance().extract(Context.root(), trace, new TraceGetter());
    }

    /**
     * Extracts {@code traceparent} and {@code tracestate} from a trace string in the format that {@link Traces#span}
     * accepts.
     */
    private static final class TraceGetter implements TextMapGetter<String> {
        private static final List<String> HEADERS = List.of(TRACEPARENT, TRACESTATE);

        @Override
        @SuppressWarnings("deprecation") // deprecated, but the interface still requires it
        public Iterable<String> keys(String trace) {
            return HEADERS;
        }

        @Override
        public @Nullable String get(@Nullable String trace, String header) {
            String[] values = trace == null ? new String[0] : trace.split(" ", 2);
            int index = HEADERS.indexOf(header);
            return index >= 0 && index < values.length ? values[index] : null;
        }
    }
}
