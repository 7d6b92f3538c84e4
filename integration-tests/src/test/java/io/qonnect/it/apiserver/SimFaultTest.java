package io.qonnect.it.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.sim.SimCluster;
import io.qonnect.testbed.sim.SimClusterProcess;
import io.qonnect.testbed.sim.api.ApiFault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults that only simulated clusters support. */
class SimFaultTest extends ClusterCases {
    @TempDir
    private static Path folder;

    private static @Nullable SimClusterProcess process;

    @BeforeAll
    static void start() {
        process = SimClusterProcess.start(List.of("one", "two"), folder.resolve("sim"), PodBehaviour.DEFAULT, false);
    }

    @AfterAll
    static void stop() {
        if (process != null) {
            process.close();
        }
    }

    @Override
    SimCluster cluster() {
        return Objects.requireNonNull(process).cluster("one");
    }

    @AfterEach
    void noTrouble() {
        cluster().setFaults();
    }

    @Test
    void answersTooManyRequestsWithRetryAfter() {
        cluster().setFaults(ApiFault.of(ApiFault.Kind.TOO_MANY).withMillis(2_000));
        Answer answer = api().get(configs());

        assertRefused(answer, 429, "TooManyRequests", "too many requests");
        assertThat(answer.at("/details/retryAfterSeconds")).isEqualTo("2");
        assertThat(answer.retryAfter()).isEqualTo("2");
        cluster().setFaults();
        assertThat(api().get(configs()).status()).isEqualTo(200);
    }

    @Test
    void limitsErrorsToPath() {
        cluster().setFaults(ApiFault.of(ApiFault.Kind.ERROR).withPath("/configmaps"));

        assertRefused(api().get(configs()), 500, "InternalError", "Internal error occurred");
        assertThat(api().get(pods()).status()).isEqualTo(200);
    }

    @Test
    void failsShareOfRequests() {
        cluster().setFaults(ApiFault.of(ApiFault.Kind.ERROR).withShare(0.5));
        int failed = 0;
        for (int i = 0; i < 200; i++) {
            failed += api().get(configs()).status() == 500 ? 1 : 0;
        }

        assertThat(failed).isBetween(50, 150);
    }

    @Test
    void resetsConnectionWithoutResponse() {
        cluster().setFaults(ApiFault.of(ApiFault.Kind.RESET));

        assertThatThrownBy(() -> api().get(configs()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no answer to");
    }

    @Test
    void delaysResponses() {
        cluster().setFaults(ApiFault.of(ApiFault.Kind.SLOW).withMillis(700));
        long begun = System.nanoTime();

        assertThat(api().get(configs()).status()).isEqualTo(200);
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofMillis(690));
    }

    @Test
    void answersWaitingRequestsAfterSilence() throws Exception {
        cluster().setFaults(ApiFault.of(ApiFault.Kind.SILENCE));
        CompletableFuture<Answer> asked = CompletableFuture.supplyAsync(
                () -> api().get(configs()), Thread.ofPlatform().daemon()::start);
        assertThatThrownBy(() -> asked.get(500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        cluster().setFaults();

        assertThat(asked.get(5, TimeUnit.SECONDS).status()).isEqualTo(200);
    }

    @Test
    void watchCatchesUpAfterSilence() throws Exception {
        String everywhere = "/api/v1/configmaps";
        String from = api().get(everywhere).version();
        try (WatchStream watching = new WatchStream(api(), everywhere + "?watch=1&resourceVersion=" + from)) {
            cluster().setFaults(ApiFault.of(ApiFault.Kind.SILENCE).withPath(everywhere));
            made(configMap("missed", "{}"));
            await().during(Duration.ofMillis(500))
                    .atMost(Duration.ofSeconds(5))
                    .until(() -> !watching.told().contains("ADDED missed"));
            cluster().setFaults();

            watching.await(e -> e.at("/object/metadata/name").asText().equals("missed"));
        }
    }

    @Test
    void staleListsDoNotAffectReads() {
        made(configMap("before", "{}"));
        String version = api().get(configs()).version();
        cluster().setFaults(ApiFault.of(ApiFault.Kind.STALE));
        made(configMap("after", "{}"));

        Answer stale = api().get(configs());
        assertThat(ObjectCases.names(stale)).contains("before").doesNotContain("after");
        assertThat(Long.parseLong(stale.version())).isGreaterThanOrEqualTo(Long.parseLong(version));
        assertThat(api().get(config("after")).status()).isEqualTo(200);
        cluster().setFaults();
        assertThat(ObjectCases.names(api().get(configs()))).contains("before", "after");
    }

    @Test
    void refusesOldVersionsAfterCompaction() throws Exception {
        String from = made(configMap("one", "{}")).version();
        made(configMap("two", "{}"));
        String token = api().get(configs() + "?limit=1").at("/metadata/continue");
        cluster().compact();

        assertRefused(api().get(configs() + "?limit=1&continue=" + token), 410, "Expired", "too old");
        try (WatchStream watching = new WatchStream(api(), configs() + "?watch=1&resourceVersion=" + from)) {
            assertThat(watching.awaitType("ERROR").at("/object/code").asInt()).isEqualTo(410);
        }
    }

    @Test
    void faultsAffectOneClusterOnly() {
        cluster().setFaults(ApiFault.of(ApiFault.Kind.ERROR));

        assertThat(Objects.requireNonNull(process).cluster("two").view().isReady())
                .isTrue();
        assertThat(cluster().view().isReady()).isFalse();
    }

    @Test
    void clientsReconnectAfterDrop() throws Exception {
        try (WatchStream watching = new WatchStream(api(), configs() + "?watch=1")) {
            cluster().dropConnections();
            watching.awaitEnd();
        }
        assertThat(api().get(configs()).status()).isEqualTo(200);
    }

    @Test
    void bindsAClaimAndLeavesTheLastWordsOfAFailingPod() {
        ObjectNode set = failing(workload("StatefulSet", "db", 1, "db:1"));
        set.withObject("/spec/template/metadata/annotations").put(PodBehaviour.LAST_WORDS, "no such table");
        set.withObject("/spec")
                .withArray("volumeClaimTemplates")
                .add(json("{'metadata':{'name':'data'},'spec':{'resources':{'requests':{'storage':'1Gi'}}}}"));
        cluster().setNode(NODE);
        assertThat(api().post(apps("statefulsets"), set).status()).isEqualTo(201);

        eventually(
                "the pod got its claim and a node, and crashed",
                () -> api().get(pods() + "/db-0")
                        .at("/status/containerStatuses/0/lastState/terminated/message")
                        .equals("no such table"));
        assertThat(api().get("/api/v1/namespaces/" + namespace() + "/persistentvolumeclaims/data-db-0")
                        .at("/status/phase"))
                .isEqualTo("Bound");
    }
}
