package io.qonnect.it.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what the values under {@code sealing} render. {@link KeysChartIT} runs the Job. */
class SealingChartTest {
    private static final String ENABLED = "sealing.enabled=true";

    private static List<JsonNode> render(String release, String settings) {
        Map<String, String> values = new HashMap<>(Map.of(
                "kafka.bootstrapServers",
                "kafka:9093",
                "etcd.endpoints",
                "https://etcd:2379",
                "image.repository",
                "qonnect-control"));
        Stream.of(settings.split(" "))
                .filter(setting -> !setting.isEmpty())
                .forEach(setting -> values.put(
                        setting.substring(0, setting.indexOf('=')), setting.substring(setting.indexOf('=') + 1)));
        return Chart.CONTROL.render(release, "qonnect", values);
    }

    private static List<JsonNode> render(String settings) {
        return render("qonnect", settings);
    }

    private static Stream<JsonNode> ofKind(List<JsonNode> objects, String kind) {
        return objects.stream().filter(object -> object.path("kind").asText().equals(kind));
    }

    private static Map<String, PodSpec> pods(List<JsonNode> objects) {
        return ofKind(objects, "Deployment")
                .map(object -> new PodSpec(object.at("/spec/template/spec")))
                .collect(Collectors.toMap(PodSpec::command, pod -> pod));
    }

    private static String jobName(String release, String settings) {
        return ofKind(render(release, settings), "Job")
                .findFirst()
                .orElseThrow()
                .at("/metadata/name")
                .asText();
    }

    /** {@code helm upgrade --reuse-values} from an earlier release has no such values at all. */
    @Test
    void rendersNothingOfSealingByDefault() {
        assertThat(render("sealing=null")).isEqualTo(render(""));
        assertThat(render("").toString()).doesNotContain("keys", "KEYS", "SEALING");
    }

    @Test
    void onlyLeadsAndStreamsGetTheKeysAndStartWithoutThem() {
        Map<String, PodSpec> pods = pods(render(ENABLED
                + " gateway.login=kubernetes signals.sources[0].name=carbon signals.sources[0].type=electricity-maps"));

        assertThat(pods)
                .containsOnlyKeys("qonnect-lead", "qonnect-streams", "qonnect-gateway", "qonnect-signals")
                .allSatisfy((command, pod) -> {
                    if (command.equals("qonnect-lead") || command.equals("qonnect-streams")) {
                        assertThat(pod.sourceOf("QONNECT_KEYS_FILE")).isEqualTo("qonnect-keys keys.json");
                        assertThat(pod.spec().findValue("optional").asBoolean()).isTrue();
                        // the kubelet does not update a file that is mounted by subPath
                        assertThat(pod.spec().findValue("subPath")).isNull();
                    } else {
                        assertThat(pod.spec().toString()).doesNotContain("qonnect-keys", "KEYS");
                    }
                });
    }

    @ParameterizedTest
    @CsvSource({
        "sealing.enabled=true, true, , qonnect-keys, 1",
        "sealing.enabled=true sealing.refuseClear=true, true, true, qonnect-keys, 1",
        "sealing.enabled=true sealing.keySecret=mine, true, , mine, 0",
        "sealing.enabled=true sealing.refuseClear=true sealing.undo=true, undo, , qonnect-keys, 0",
        "sealing.undo=true, undo, , qonnect-keys, 0",
        "sealing.keySecret=mine, , , mine, 0"
    })
    void setsStreamsAndRunsTheJobOnlyToMakeKeys(
            String settings, @Nullable String sealing, @Nullable String refusesClear, String secret, int jobs) {
        List<JsonNode> objects = render(settings);

        PodSpec streams = Objects.requireNonNull(pods(objects).get("qonnect-streams"));
        Map<String, String> environment = streams.environment("streams", Path.of(""));
        assertThat(environment.get("QONNECT_SEALING")).isEqualTo(sealing);
        assertThat(environment.get("QONNECT_REFUSE_CLEAR_SECRETS")).isEqualTo(refusesClear);
        assertThat(streams.sourceOf("QONNECT_KEYS_FILE")).isEqualTo(secret + " keys.json");
        assertThat(ofKind(objects, "Job")).hasSize(jobs);
        assertThat(ofKind(objects, "Role")).hasSize(jobs);
        assertThat(ofKind(objects, "Secret")).isEmpty();
    }

    @Test
    void refusesToRefuseEverySecret() {
        assertThatThrownBy(() -> render("sealing.refuseClear=true")).hasMessageContaining("--set sealing.enabled=true");
    }

    /** Argo CD renders again and again, and the API server refuses a change of a Job's pod. */
    @Test
    void jobKeepsItsNameUntilItsPodChanges() {
        assertThat(render(ENABLED)).isEqualTo(render(ENABLED));
        assertThat(jobName("qonnect", ENABLED))
                .isEqualTo(jobName("qonnect", ENABLED + " lead.replicas=5"))
                .isNotIn(
                        jobName("qonnect", ENABLED + " image.tag=next"),
                        jobName("qonnect", ENABLED + " kafka.secret=client"));
        assertThat(jobName("r".repeat(53), ENABLED)).matches("[a-z0-9-]{1,63}");
    }

    @Test
    void jobOfTheUmbrellaPassesTheNetworkPolicyOfKafka(@TempDir Path folder) throws IOException {
        List<JsonNode> objects = Chart.assembleUmbrella(folder)
                .render(
                        "qonnect",
                        "qonnect-system",
                        Map.of(
                                "control.sealing.enabled",
                                "true",
                                "control.image.repository",
                                "control",
                                "agent.image.repository",
                                "agent"));

        JsonNode job = ofKind(objects, "Job")
                .filter(object -> object.at("/metadata/name").asText().startsWith("qonnect-keys-"))
                .findFirst()
                .orElseThrow();
        JsonNode policy = ofKind(objects, "NetworkPolicy")
                .filter(object -> object.at("/metadata/name").asText().equals("qonnect-kafka"))
                .findFirst()
                .orElseThrow();
        assertThat(policy.at("/spec/ingress/0/from/0/podSelector/matchLabels").properties())
                .isNotEmpty()
                .isSubsetOf(job.at("/spec/template/metadata/labels").properties());
    }
}
