package io.qonnect.testbed.command.demo;

import io.qonnect.testbed.federation.IstioMesh;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Requests Bookinfo's productpage ten times a second, each time over a new connection. */
final class BookinfoTrafficGenerator implements SimulatedUsers {
    private static final int PER_SECOND = 10;
    private static final int PORT = 9080;
    private static final int MAX_REPORTED_FAILURES = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Supplier<TrafficGenerator> starter;
    private @Nullable TrafficGenerator traffic;

    private BookinfoTrafficGenerator(Supplier<TrafficGenerator> starter) {
        this.starter = starter;
    }

    /** Creates a generator that resolves the page's host name at the DNS server with the given address. */
    static BookinfoTrafficGenerator byName(String dns) {
        return new BookinfoTrafficGenerator(() -> TrafficGenerator.start(
                dns, "productpage.bookinfo.svc.clusterset.local", PORT, "/productpage", PER_SECOND));
    }

    static BookinfoTrafficGenerator throughGateway(IstioMesh mesh) {
        return new BookinfoTrafficGenerator(() ->
                TrafficGenerator.at(mesh.ingressAddress("bookinfo"), "bookinfo.test", 80, "/productpage", PER_SECOND));
    }

    @Override
    public void begin() {
        if (traffic == null) {
            traffic = starter.get();
            traffic.awaitAnswer(TIMEOUT);
        }
    }

    @Override
    public void awaitStableTraffic(Duration atMost) {
        if (traffic != null) {
            traffic.awaitNoFailures(atMost);
        }
    }

    @Override
    public Optional<Observations> observations() {
        return Optional.ofNullable(traffic)
                .map(TrafficGenerator::takeSummary)
                .map(BookinfoTrafficGenerator::observations);
    }

    private static Observations observations(TrafficSummary seen) {
        return new Observations(
                seen.asked(),
                seen.failed().size(),
                seen.longestSilence().toMillis(),
                seen.slowest().isEmpty() ? 0 : seen.slowest().get(0).toMillis(),
                seen.failed().stream()
                        .limit(MAX_REPORTED_FAILURES)
                        .map(a -> a.text())
                        .toList());
    }

    @Override
    public void close() {
        if (traffic != null) {
            traffic.close();
        }
    }
}
