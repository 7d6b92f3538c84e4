package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.kb.topic.Topics;
import io.qonnect.testbed.federation.Distribution;
import io.qonnect.testbed.kubernetes.ApiResource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lets a Job on real nodes wait for the cheap minutes of a calendar, across a change of lead. */
@NeedsRealNodes
@Tag("slow")
class WaitingJobIT {
    private static final String FOG = "fog-energy";
    private static final String NIGHT = """
    apiVersion: qonnect.io/v1alpha1
    kind: Application
    metadata: {name: night}
    spec:
      qos: {weights: {energy.price: 1}}
      components:
      - name: report
        run: {finishBy: 2h, takes: 1m}
        manifests:
        - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: runs}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
        - {apiVersion: batch/v1, kind: Job, metadata: {name: report}, spec: {template: {spec: {
            restartPolicy: Never, volumes: [{name: runs, persistentVolumeClaim: {claimName: runs}}],
            containers: [{name: report, image: "busybox:1.36", volumeMounts: [{name: runs, mountPath: /runs}],
              command: [sh, -c, "sleep 10; echo -n x >>/runs/count; cat /runs/count >/dev/termination-log"]}]}}}}
    """;

    @Test
    void waitsAndRunsOnceForEachNight() throws IOException {
        try (RealFederation real = RealFederation.start(1)) {
            real.awaitClusters();
            String file = Files.writeString(real.folder().resolve("night.yaml"), NIGHT)
                    .toString();
            Instant cheap = Instant.now().plusSeconds(100).truncatedTo(ChronoUnit.SECONDS);
            announce(real, file, cheap);

            assertThat(real.run("publish", "-f", file, "--wait")).contains("waits to start in " + FOG + " at " + cheap);
            assertThat(real.run("explain", "night")).contains("Waiting saves 90");
            assertThat(real.run("doctor")).doesNotContain("night");
            real.federation().startLead("lead-2", Distribution.find());
            real.federation().real().pod("lead-1").kill();
            assertThat(Instant.parse(awaitRuns(real, "x")
                            .at("/metadata/creationTimestamp")
                            .asText()))
                    .isAfterOrEqualTo(cheap);
            real.run("set", "qos", "night", "energy.price=2", "cost=1", "--wait");
            awaitRuns(real, "x");

            announce(real, file, cheap.plusSeconds(3600));
            assertThat(real.run("publish", "-f", file, "--wait")).contains("waits to start");
            real.run("resume", "night");
            awaitRuns(real, "xx");
            assertThat(real.run("report")).contains("- by waiting");
            System.out.println("[jobs] " + real.run("events", "night"));
        }
    }

    /** Announces five cheap minutes in the fog, and waits until a dry run plans for them. */
    private static void announce(RealFederation real, String file, Instant cheap) {
        try (RecordSender sender = new RecordSender(real.federation().broker().access())) {
            for (String cluster : real.federation().clusterNames()) {
                sender.send(Topics.READINGS, "Reading", cluster, """
    {"cluster": "%s", "metric": "energy.price", "unit": "EUR/MWh", "source": "market", "values": [
      {"from": "%s", "until": "%s", "value": 100}, {"from": "%3$s", "until": "%s", "value": %d}, {"from": "%4$s", "until": "%s", "value": 100}]}
    """.formatted(
                                cluster,
                                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                                cheap,
                                cheap.plusSeconds(300),
                                cluster.equals(FOG) ? 10 : 100,
                                cheap.plusSeconds(7200))
                        .getBytes(StandardCharsets.UTF_8));
            }
        }
        real.awaitAsserted(() ->
                assertThat(real.run("publish", "-f", file, "--dry-run=server")).contains(cheap.toString()));
    }

    /** Waits until the Job has completed, and returns its only pod. The pod's last words have one letter for each run so far. */
    private static JsonNode awaitRuns(RealFederation real, String count) {
        BusyboxApplication night = new BusyboxApplication(real, "night", "night");
        real.awaitAsserted(
                () -> assertThat(night.status().at("/health/cause").asText()).isEqualTo("Completed"));
        List<JsonNode> pods = real.federation().clusterNames().stream()
                .flatMap(cluster -> night.objects(cluster, ApiResource.PODS).stream())
                .toList();
        assertThat(pods)
                .extracting(pod -> pod.at("/status/containerStatuses/0/state/terminated/message")
                        .asText())
                .containsExactly(count);
        return pods.get(0);
    }
}
