package io.qonnect.it.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.kubernetes.ApiResource;
import org.junit.jupiter.api.Test;

/**
 * The contract tests that every member cluster, real or simulated, must pass. They also cover the operations by which
 * the testbed controls a cluster.
 */
abstract class ApiServerContractTest extends WorkloadCases {
    @Test
    void viewReadsObjects() {
        made(configMap("one", "{'a':'1'}"));

        assertThat(cluster()
                        .view()
                        .get(ApiResource.CONFIG_MAPS, namespace(), "one")
                        .orElseThrow()
                        .at("/data/a")
                        .asText())
                .isEqualTo("1");
        assertThat(cluster().view().isReady()).isTrue();
    }

    @Test
    void answersAgainAfterPause() {
        cluster().pauseApi();
        try {
            assertThat(cluster().view().isReady()).isFalse();
        } finally {
            cluster().resumeApi();
        }
        eventually("it answers", () -> cluster().view().isReady());
    }

    @Test
    void objectsSurviveKill() {
        made(configMap("kept", "{'a':'1'}"));
        cluster().kill();
        assertThat(cluster().alive()).isFalse();
        assertThat(cluster().view().isReady()).isFalse();
        cluster().restart();

        assertThat(cluster().alive()).isTrue();
        assertThat(api().get(config("kept")).at("/data/a")).isEqualTo("1");
    }
}
