package io.qonnect.it.operations;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An OTLP endpoint that keeps the spans that it receives. */
final class SpanCollector implements AutoCloseable {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<Span> spans = new CopyOnWriteArrayList<>();

    SpanCollector() throws IOException {
        server.createContext("/v1/traces", exchange -> {
            try (exchange) {
                ExportTraceServiceRequest.parseFrom(exchange.getRequestBody())
                        .getResourceSpansList()
                        .forEach(process ->
                                process.getScopeSpansList().forEach(scope -> spans.addAll(scope.getSpansList())));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns the first trace that begins with {@code publish}: an indented line for each span, with its times. */
    List<String> tree() {
        List<String> lines = new ArrayList<>();
        spans.stream()
                .filter(span -> span.getName().equals("publish"))
                .findFirst()
                .ifPresent(root -> add(lines, root, "", root.getStartTimeUnixNano()));
        return lines;
    }

    private void add(List<String> lines, Span span, String indent, long begun) {
        lines.add(indent + span.getName() + " at " + (span.getStartTimeUnixNano() - begun) / 1_000_000 + " ms, for "
                + (span.getEndTimeUnixNano() - span.getStartTimeUnixNano()) / 1_000_000 + " ms");
        ByteString id = span.getSpanId();
        spans.stream()
                .filter(child -> child.getParentSpanId().equals(id))
                .sorted(Comparator.comparingLong(Span::getStartTimeUnixNano))
                .forEach(child -> add(lines, child, indent + "  ", begun));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
