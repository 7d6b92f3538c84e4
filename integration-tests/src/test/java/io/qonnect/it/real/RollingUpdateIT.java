package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.it.operations.Operator;
import io.qonnect.testbed.traffic.TrafficGenerator;
import io.qonnect.testbed.traffic.TrafficSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces the pod of a component while a component in another cluster calls that pod. */
@NeedsRealNodes
@Tag("slow")
class RollingUpdateIT {
    private static final int UPDATES = 3;
    private static final int REQUESTS_PER_SECOND = 30;

    /** The called component. {@code LINGER} makes its server end at SIGTERM, so only the hook keeps the pod answering. */
    private static final String RATINGS = """
            {apiVersion: v1, kind: Service, metadata: {name: ratings}, spec: {selector: {app: ratings}, ports: [{port: 9080}]}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: ratings-v1}
            spec:
              selector: {matchLabels: {app: ratings}}
              template:
                metadata: {labels: {app: ratings, version: v%d}}
                spec:
                  containers:
                  - name: ratings
                    image: docker.io/istio/examples-bookinfo-ratings-v1:1.20.3
                    env: [{name: LINGER, value: 1ms}]
                    readinessProbe: {httpGet: {path: /health, port: 9080}, periodSeconds: 1, timeoutSeconds: 5}
                    lifecycle: {preStop: {sleep: {seconds: 5}}}
            """;

    @Test
    void failsNoCallWithPreStopHook() throws IOException {
        try (RealFederation real = RealFederation.start(1)) {
            real.awaitClusters();
            publish(real, 0);
            try (TrafficGenerator users = TrafficGenerator.start(
                    real.federation().real().dns(),
                    "reviews.shop.svc.clusterset.local",
                    9080,
                    "/reviews",
                    REQUESTS_PER_SECOND)) {
                users.awaitNoFailures(RealFederation.PATIENCE);
                real.federation().real().forgetUnansweredConnections();
                users.awaitAnswer(RealFederation.PATIENCE);

                for (int version = 1; version <= UPDATES; version++) {
                    List<String> before = Operator.pods(real.federation(), "shop");
                    publish(real, version);
                    real.await(
                            "the replaced pod is gone",
                            () -> !Operator.pods(real.federation(), "shop").containsAll(before));
                }

                TrafficSummary summary = users.takeSummary();
                System.out.println("[real] " + summary.text());
                assertThat(summary.failed()).isEmpty();
            }
        }
    }

    private static void publish(RealFederation real, int version) throws IOException {
        String file = ConnectedBookinfo.file(real.folder(), "shop", Map.of("reviews", "edge", "ratings", "cloud"));
        Files.writeString(real.folder().resolve("ratings.yaml"), RATINGS.formatted(version));
        real.run("publish", "-f", file, "--wait", "--timeout", RealFederation.PATIENCE.toSeconds() + "s");
    }
}
