package io.qonnect.agent.kubernetes.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.kubernetes.FakeApiServer;
import io.qonnect.agent.reconcile.api.ApiFailure;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ApiPathResolverTest {
    private final FakeApiServer server = new FakeApiServer();
    private final ApiPathResolver kinds = new ApiPathResolver(server.http());

    @AfterEach
    void end() {
        server.close();
    }

    /**
     * A kind may be missing from its group's preferred version. For example, the Prometheus operator serves
     * ScrapeConfig only in v1alpha1.
     */
    @Test
    void findsEachKindOnceAcrossAllVersions() throws ApiFailure {
        server.version("/api/v1", "configmaps", "ConfigMap")
                .at(
                        "/apis",
                        "{'groups':[{'name':'monitoring.coreos.com','preferredVersion':{'groupVersion':'monitoring.coreos.com/v1'},"
                                + "'versions':[{'groupVersion':'monitoring.coreos.com/v1'},"
                                + "{'groupVersion':'monitoring.coreos.com/v1beta1'},"
                                + "{'groupVersion':'monitoring.coreos.com/v1alpha1'}]}]}")
                .version("/apis/monitoring.coreos.com/v1", "podmonitors", "PodMonitor")
                .version("/apis/monitoring.coreos.com/v1beta1", "podmonitors", "PodMonitor")
                .version("/apis/monitoring.coreos.com/v1alpha1", "scrapeconfigs", "ScrapeConfig");

        assertThat(kinds.collections("shop"))
                .containsExactly(
                        "/api/v1/namespaces/shop/configmaps",
                        "/apis/monitoring.coreos.com/v1/namespaces/shop/podmonitors",
                        "/apis/monitoring.coreos.com/v1alpha1/namespaces/shop/scrapeconfigs");
    }
}
