package io.qonnect.signals.camel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.reading.Reading;
import io.qonnect.signals.config.MetricSource;
import io.qonnect.signals.config.MetricSourceFileReader;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * Runs the sources of a file for a test, as the signals process would. The readings are validated with the checks that
 * Streams uses.
 */
final class RunningSources implements AutoCloseable {
    static {
        // allow only requests to 127.0.0.1, so that no test reaches a service's real default URL, even if a bug drops
        // the configured URL
        ProxySelector.setDefault(new ProxySelector() {
            @Override
            public List<Proxy> select(URI uri) {
                assertThat(uri).hasHost("127.0.0.1");
                return List.of(Proxy.NO_PROXY);
            }

            @Override
            public void connectFailed(URI uri, SocketAddress address, IOException failed) {}
        });
    }

    private final Map<String, List<ReadResult<Reading>>> readings = new ConcurrentHashMap<>();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final MetricSourceRunner routes;

    /**
     * Starts the sources.
     *
     * @param refusedOnce the sources whose first reading cannot be delivered
     */
    RunningSources(Path folder, String entries, String... refusedOnce) throws Exception {
        refused.addAll(List.of(refusedOnce));
        List<MetricSource> sources = MetricSourceFileReader.read(
                        Files.writeString(folder.resolve("sources.yaml"), "sources:\n" + entries))
                .orElseThrow();
        routes = MetricSourceRunner.start(sources, (source, reading, kind) -> {
            // a Streams that does not know the field would refuse the reading
            assertThat(reading).doesNotContain("\"kind\"");
            if (refused.remove(source)) {
                throw new IOException("Kafka is away");
            }
            of(source)
                    .add(ReadingParser.read(reading.getBytes(StandardCharsets.UTF_8), Instant.now())
                            .then(read -> ReadResult.ok(read.withKindOfHeader(kind))));
        });
    }

    private List<ReadResult<Reading>> of(String source) {
        return readings.computeIfAbsent(source, name -> new CopyOnWriteArrayList<>());
    }

    List<Reading> soFar(String source) {
        return of(source).stream().map(ReadResult::orElseThrow).toList();
    }

    /** Waits for the first readings of a source. */
    List<Reading> first(String source, int count) {
        await(source)
                .atMost(Duration.ofMinutes(4))
                .pollDelay(Duration.ZERO)
                .until(() -> of(source).size() >= count);
        return soFar(source).subList(0, count);
    }

    Reading first(String source) {
        return first(source, 1).get(0);
    }

    /** Waits for a reading that matches. */
    Reading some(String source, Predicate<Reading> wanted) {
        return await(source)
                .atMost(Duration.ofMinutes(4))
                .until(() -> soFar(source).stream().filter(wanted).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    static List<Double> valuesOf(Reading reading) {
        return reading.intervals().stream().map(Reading.Interval::value).toList();
    }

    @Override
    public void close() {
        routes.close();
    }
}
