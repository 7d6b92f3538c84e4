package io.qonnect.planner.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.ClusterPlaceholders;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks how the values of a copy's cluster get into its command. */
class ClusterValuesRenderingTest {
    private static final String SETTINGS =
            "{'kind':'ConfigMap','metadata':{'name':'cfg'},'data':{'site':'zone=${cluster.label.zone};'}}";
    private static final String VARIABLE = "'containers':[{'env':[{'name':'A','value':'%s'}]}]";

    private static String workload(String kind, String pod) {
        return "{'kind':'" + kind + "','metadata':{'name':'web'},'spec':{'template':{'spec':{" + pod + "}}}}";
    }

    private static ComponentSpec component(String name, String... manifests) {
        List<JsonNode> nodes = Stream.of(manifests)
                .map(text -> StrictDocumentParser.read(text.getBytes(StandardCharsets.UTF_8))
                        .orElseThrow()
                        .value())
                .toList();
        return ComponentSpec.builder(name, 1, Resources.ZERO).manifests(nodes).build();
    }

    private static Command render(Map<String, String> values, ComponentSpec component) {
        Copy copy = Copy.builder("web", "shop-1", CopyState.Serving, new Stamp(5, 3))
                .replicas(4)
                .bindings(List.of(new ProviderBinding("db", "fog-1", "db.example.org", 5432)))
                .clusterValues(values)
                .build();
        return CommandRenderer.run(AppKey.parse("shop"), copy, component, false);
    }

    private static List<JsonNode> inZone(String zone, String... manifests) {
        return render(
                        ClusterPlaceholders.values(Set.of("name", "label.zone"), "shop-1", Map.of("zone", zone)),
                        component("web", manifests))
                .objects();
    }

    private static String variable(JsonNode workload) {
        return workload.at("/spec/template/spec/containers/0/env/0/value").asText();
    }

    @Test
    void fillsVariablesAndDataAndNothingElse() {
        List<JsonNode> objects = inZone(
                "b",
                SETTINGS,
                workload(
                        "Deployment",
                        VARIABLE.formatted("${cluster.name}@${db.host}") + ",'hostname':'${cluster.name}'"));
        assertThat(objects.get(0).at("/data/site").asText()).isEqualTo("zone=b;");
        assertThat(variable(objects.get(1))).isEqualTo("shop-1@db.example.org");
        assertThat(objects.get(1).at("/spec/template/spec/hostname").asText()).isEqualTo("${cluster.name}");
        assertThat(objects.get(1).at("/spec/replicas").asInt()).isEqualTo(4);
    }

    @Test
    void fillsTheEnvironmentOfAnIntegration() {
        assertThat(inZone(
                                "b",
                                "{'kind':'Integration','spec':{'traits':{'environment':{'vars':['Z=${cluster.label.zone}']}}}}")
                        .get(0)
                        .at("/spec/traits/environment/vars/0")
                        .asText())
                .isEqualTo("Z=b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'initContainers':[{'env':[{'name':'A','value':'${cluster.label.zone}'}]}]",
                "'containers':[{'envFrom':[{'configMapRef':{'name':'cfg'}}]}]",
                "'volumes':[{'name':'v','configMap':{'name':'cfg'}}]"
            })
    void changedValueRollsThePodsThatReadIt(String pod) {
        String web = workload("StatefulSet", pod);
        assertThat(inZone("a", SETTINGS, web).get(1).at("/spec/template"))
                .isEqualTo(inZone("a", SETTINGS, web).get(1).at("/spec/template"))
                .isNotEqualTo(inZone("b", SETTINGS, web).get(1).at("/spec/template"));
    }

    @Test
    void changedValueLeavesOtherPodsAlone() {
        String web = workload("Deployment", VARIABLE.formatted("${cluster.name}"));
        assertThat(inZone("a", SETTINGS, web).get(1))
                .isEqualTo(inZone("b", SETTINGS, web).get(1));
    }

    @Test
    void changedValueDoesNotRunAJobAgain() {
        String job = workload("Job", VARIABLE.formatted("${cluster.label.zone}"));
        assertThat(inZone("a", job).get(0).at("/metadata/annotations"))
                .isNotEmpty()
                .isEqualTo(inZone("b", job).get(0).at("/metadata/annotations"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\nadmin: true", "a\", \"b", "$(PASSWORD)", "${db.host}", "a; b", "../a", "-x"})
    void labelCannotInjectText(String label) {
        assertThat(inZone(label, SETTINGS).get(0).at("/data/site").asText()).isEqualTo("zone=;");
    }

    @Test
    void labelCannotCompleteAnotherPlaceholder() {
        assertThat(variable(inZone("db", workload("Deployment", VARIABLE.formatted("${${cluster.label.zone}.host}")))
                        .get(0)))
                .isEqualTo("${db.host}");
    }

    @Test
    void copyWithoutValuesKeepsTheText() {
        ComponentSpec web = component("web", SETTINGS);
        assertThat(render(Map.of(), web).objects()).isEqualTo(web.manifests());
    }
}
