package io.qonnect.it.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.gateway.fixture.ApiClient;
import io.qonnect.gateway.fixture.Documents;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.bench.proc.CpuTimeSnapshot;
import io.qonnect.testbed.bench.proc.MemoryUse;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.federation.Federation;
import io.qonnect.testbed.federation.FederationOptions;
import io.qonnect.testbed.federation.LocalGateway;
import io.qonnect.testbed.federation.ProductProcess;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps a gateway under load while its Kafka is killed, and prints the figures of docs/reference/performance.md. */
@NeedsTools
@Tag("slow")
class GatewayLoadIT {
    private static final int STREAMS = 200;
    private static final int REQUESTS_PER_SECOND = 500;
    private static final Duration PHASE = Duration.ofSeconds(30);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int APPLICATIONS = 20;
    private static final List<String> READS = List.of(
            "/overview",
            "/applications",
            "/components?state=Serving",
            "/clusters",
            "/events?limit=20",
            "/applications/load/first-0",
            "/applications/load/first-1/explanation",
            "/clusters/cloud-energy");

    @TempDir
    Path folder;

    @Test
    void losesNothingThatItAcceptedWhileKafkaComesAndGoes() throws Exception {
        FederationOptions options = FederationOptions.paper(folder)
                .withMembers(3)
                .withLeads(1)
                .withStreams(1)
                .withProfile("default");
        try (Federation federation = Federation.start(options, Distribution.find(), ProgressListener.SILENT)) {
            // raise the per-user limits, because a single user generates all the load
            LocalGateway local = federation.startGateway(
                    Distribution.find(),
                    Map.of("QONNECT_GATEWAY_REQUESTS_PER_SECOND", "5000", "QONNECT_GATEWAY_STREAMS_PER_USER", "1000"));
            ProductProcess gateway = federation.product("gateway");
            ApiClient api = new ApiClient(local.address().getPort()).bearer(local.token());
            IntStream.range(0, APPLICATIONS)
                    .forEach(i -> api.send("POST", "/applications", Documents.withSecret("load", "first-" + i, "x"))
                            .is(202));
            awaitServing(api, APPLICATIONS);
            Map<String, Long> pids = Map.of("lead-1", federation.lead(1).pid(), "gateway", gateway.pid());

            Set<String> accepted;
            try (HttpLoad load = new HttpLoad(local.address().getPort(), local.token())) {
                measure("no requests", pids, () -> load.read(READS, 0, PHASE));
                load.openStreams(STREAMS);
                load.read(READS, REQUESTS_PER_SECOND, PHASE);
                measure("reads", pids, () -> load.read(READS, REQUESTS_PER_SECOND, PHASE));
                load.publishEvery(Duration.ofMillis(500), name -> Documents.withSecret("load", name, "x"));
                measure("reads and changes", pids, () -> load.read(READS, REQUESTS_PER_SECOND, PHASE));
                federation.broker().kill();
                measure("Kafka away", pids, () -> load.read(READS, REQUESTS_PER_SECOND, PHASE));
                federation.broker().restart();
                int before = load.accepted().size();
                await().atMost(PATIENCE).until(() -> load.accepted().size() > before + 10);
                accepted = load.stopPublishing();
                System.out.println("[gateway] statuses of changes: " + load.changeStatuses());
                assertThat(load.openStreams()).isEqualTo(STREAMS);
            }

            await().atMost(PATIENCE)
                    .untilAsserted(
                            () -> assertThat(api.get("/applications?limit=1000").items("application"))
                                    .containsAll(accepted));
            sendBadBodies(api);
            System.out.printf(
                    "[gateway] %d changes got 202, none is lost; %d MB resident after bad bodies%n",
                    accepted.size(), MemoryUse.of(gateway.pid()).rssBytes() >> 20);
            api.get("/overview").is(200);
        }
    }

    /**
     * Sends large and deeply nested request bodies, with more concurrent requests than the gateway processes at a time.
     */
    private static void sendBadBodies(ApiClient api) {
        List<String> bodies = List.of("x".repeat(2 << 20), "[".repeat(1 << 20), "[" + "0,".repeat(500_000) + "0]");
        List<CompletableFuture<ApiClient.Reply>> replies = IntStream.range(0, 60)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> api.send("POST", "/applications", bodies.get(i % bodies.size())),
                        task -> new Thread(task).start()))
                .toList();
        Map<Integer, Duration> slowest = new TreeMap<>();
        replies.stream()
                .map(CompletableFuture::join)
                .forEach(
                        reply -> slowest.merge(reply.status(), reply.took(), (a, b) -> Collections.max(List.of(a, b))));
        System.out.println("[gateway] slowest refusal of 60 bad bodies at once, by status: " + slowest);
        assertThat(slowest.keySet()).isSubsetOf(413, 422, 429);
    }

    private static void measure(String phase, Map<String, Long> pids, Supplier<HttpLoad.Reads> reads)
            throws IOException {
        CpuTimeSnapshot before = CpuTimeSnapshot.now(pids);
        HttpLoad.Reads result = reads.get();
        CpuTimeSnapshot after = CpuTimeSnapshot.now(pids);
        System.out.printf(
                "[gateway] %s: %s; cores of the lead %.3f, of the gateway %.3f; %d MB resident; load %.1f%n",
                phase,
                result,
                after.share("lead-1", before),
                after.share("gateway", before),
                MemoryUse.of(pids.getOrDefault("gateway", 0L)).rssBytes() >> 20,
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        assertThat(result.statuses().keySet()).isSubsetOf(200);
    }

    private static void awaitServing(ApiClient api, int components) {
        await().atMost(PATIENCE)
                .until(() -> api.get("/overview").json().path("serving").asInt() == components);
    }
}
