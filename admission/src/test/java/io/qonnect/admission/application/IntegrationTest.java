package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a Camel K integration is read as a component like any other. */
class IntegrationTest {
    private static final String APPLICATION = """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: mini}
            spec:
              components:
              - name: route
                manifests:
                - apiVersion: camel.apache.org/v1
                  kind: Integration
                  metadata: {name: route}
                  spec: {%s}
              - name: web
                connectivity: [{target: route}]
                manifests: [{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {a: "${route.address}"}}]
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | 125 | 128 | 1",
                "'traits: {container: {requestCPU: 250m, requestMemory: 64Mi, limitCPU: \"2\"}}' | 250 | 64 | 1",
                "'traits: {container: {limitCPU: 500m, limitMemory: 96Mi}}, replicas: 3' | 375 | 288 | 3",
                "'replicas: 0, traits: {container: {limitCPU: 500m}}' | 0 | 0 | 0"
            })
    void requestsTraitValuesOrOperatorDefaults(String spec, long cpu, long memory, int pods) {
        ComponentSpec component = read(spec).component("route").orElseThrow();
        assertThat(component.totalRequest()).isEqualTo(new Resources(cpu, memory << 20, 0, pods));
    }

    /**
     * Traits in annotations must be read, because the Camel K operator gives them precedence over traits in the spec.
     */
    @Test
    void traitsMayBeAnnotations() {
        String annotations = """
                metadata:
                        name: route
                        annotations:
                          trait.camel.apache.org/container.request-cpu: 250m
                          trait.camel.apache.org/container.request-memory: 64Mi
                          trait.camel.apache.org/container.service-port: "8080"
                """;
        String text = APPLICATION.replaceFirst("metadata: \\{name: route}\n", annotations);
        ApplicationSpec spec = ApplicationReader.read(
                        Texts.bytes(text.formatted("traits: {container: {requestCPU: 2, limitCPU: 2}}")))
                .orElseThrow()
                .spec();

        assertThat(spec.component("route").orElseThrow().totalRequest()).isEqualTo(new Resources(250, 64L << 20, 0, 1));
        assertThat(spec.component("web").orElseThrow().connectivity())
                .containsExactly(TestRecords.dependency("route", "route", 8080));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "container.capabilities-add: NET_ADMIN",
                "container.capabilities-add: '[\"NET_ADMIN\"]'",
            })
    void staysInItsSandboxWhateverItsAnnotationsSay(String annotation) {
        String text = APPLICATION
                .replace("{name: route}", "{name: route, annotations: {trait.camel.apache.org/" + annotation + "}}")
                .formatted("");

        assertThat(ApplicationReader.read(Texts.bytes(text)).problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.POD_SECURITY);
    }

    /**
     * A Pipe's traits under {@code spec.integration} must be read, because older versions of Camel K allow them nowhere
     * else.
     */
    @Test
    void aPipeMayHaveTheTraitsOfItsIntegration() {
        String text = APPLICATION
                .replace("Integration", "Pipe")
                .formatted("integration: {traits: {container: {requestCPU: 250m, servicePort: 8080}}}");
        ApplicationSpec spec =
                ApplicationReader.read(Texts.bytes(text)).orElseThrow().spec();
        assertThat(spec.component("route").orElseThrow().totalRequest())
                .isEqualTo(new Resources(250, 128L << 20, 0, 1));
        assertThat(spec.component("web").orElseThrow().connectivity())
                .containsExactly(TestRecords.dependency("route", "route", 8080));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"'' | 80", "'traits: {container: {servicePort: 8080}}' | 8080"})
    void isConsumedAtTheServiceThatItsOperatorMakes(String spec, int port) {
        assertThat(read(spec).component("web").orElseThrow().connectivity())
                .containsExactly(TestRecords.dependency("route", "route", port));
    }

    /**
     * A call to a component must go to a Service in its manifests rather than to its integration, because most
     * integrations serve no requests.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"{target: store} | store | 8080", "{target: store, service: feed} | feed | 80"})
    void isNotMeantWhereTheComponentHasAServiceThatFits(String edge, String service, int port) {
        byte[] text = Texts.bytes("""
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: mini}
                spec:
                  components:
                  - name: store
                    manifests:
                    - {apiVersion: v1, kind: Service, metadata: {name: store}, spec: {ports: [{port: 8080}]}}
                    - {apiVersion: camel.apache.org/v1, kind: Integration, metadata: {name: feed}, spec: {}}
                  - name: web
                    connectivity: [%s]
                    manifests: [{apiVersion: v1, kind: ConfigMap, metadata: {name: web}}]
                """.formatted(edge));
        ApplicationSpec spec = ApplicationReader.read(text).orElseThrow().spec();
        assertThat(spec.component("web").orElseThrow().connectivity())
                .containsExactly(TestRecords.dependency("store", service, port));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "container: {capabilitiesAdd: [NET_ADMIN]}",
                "container: {seccompProfileType: Unconfined}",
                "security-context: {seccompProfileType: Unconfined}"
            })
    void staysInItsSandbox(String trait) {
        assertThat(ApplicationReader.read(text("traits: {" + trait + "}")).problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.POD_SECURITY);
    }

    @Test
    void theExampleIsInOrder() throws IOException {
        ApplicationSpec spec = ApplicationReader.read(
                        Files.readAllBytes(Path.of("../examples/camel-k/application.yaml")))
                .orElseThrow()
                .spec();
        assertThat(spec.component("meter").orElseThrow().connectivity())
                .containsExactly(TestRecords.dependency("store", "store", 8080));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            flows: [{from: {uri: 'platform-http:/hello'}}]                                        | true
            flows: [{rest: {path: /hello}}]                                                       | true
            flows: [{from: {uri: 'netty-http:http://0.0.0.0:8080'}}]                              | true
            sources: [{name: A.java, content: 'from("undertow:http://0.0.0.0:8080").to("log:a")'}] | true
            traits: {service: {enabled: true}}                                                    | true
            flows: [{from: {uri: 'timer:t', steps: [{to: 'netty-http:http://other'}]}}]           | false
            flows: [{rest: {path: /hello}}], traits: {service: {type: NodePort}}                  | false
            flows: [{rest: {path: /hello}}], traits: {service: {enabled: false}}                  | false
            flows: [{rest: {path: /hello}}], traits: {ingress: {host: example.org}}               | false
            """)
    void listsTheServiceOfAnIntegrationThatServesHttp(String spec, boolean listed) {
        List<JsonNode> manifests = read(spec).component("route").orElseThrow().manifests();

        assertThat(manifests).hasSize(listed ? 2 : 1);
    }

    @Test
    void givesTheServiceThePortsOfTheTraitAndSwitchesTheOperatorsOff() {
        List<JsonNode> manifests =
                read("flows: [{rest: {path: /a}}], traits: {container: {port: 8081, servicePort: 81}}")
                        .component("route")
                        .orElseThrow()
                        .manifests();

        assertThat(manifests.get(0).toString().replace('"', '\''))
                .isEqualTo("{'apiVersion':'v1','kind':'Service','metadata':{'name':'route','namespace':'mini'},'spec':{"
                        + "'selector':{'camel.apache.org/integration':'route'},"
                        + "'ports':[{'name':'http','port':81,'targetPort':8081}]}}");
        assertThat(manifests.get(1).at("/spec/traits/service/enabled").asBoolean(true))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replicas: 1 | true",
                "traits: {keda: {enabled: true}} | false",
                "traits: {cron: {schedule: '* * * * *'}} | false",
                "traits: {deployer: {kind: cron-job}} | false",
                "traits: {deployer: {kind: knative-service}} | false",
                "traits: {deployer: {kind: deployment}} | true",
                "traits: {knative-service: {enabled: true}} | false"
            })
    void mayBeExclusiveUnlessOthersStartItsPods(String spec, boolean accepted) {
        String text = APPLICATION.formatted(spec) + "  failover: {fencing: Strict}\n";

        assertThat(ApplicationReader.read(Texts.bytes(text)).isOk()).isEqualTo(accepted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {flows: [{rest: {path: /a}}], traits: {service: true}} | traits.service
            {flows: [{rest: {path: /a}}], traits: [service]}       | spec.traits
            {traits: {cron: true}}                                 | traits.cron
            'platform-http:/a'                                     | manifests[0].spec
            """)
    void refusesTraitsThatAreNoObjects(String spec, String place) {
        byte[] text = Texts.bytes(APPLICATION.replace("{%s}", spec));

        assertThat(ApplicationReader.read(text).problems())
                .anySatisfy(problem -> assertThat(problem.sentence()).contains(place, "it must be an object"));
    }

    @Test
    void takesTraitsWithoutAValueAsAbsent() {
        assertThat(read("flows: [{rest: {path: /a}}], traits: {service: null}")
                        .component("route")
                        .orElseThrow()
                        .manifests())
                .hasSize(2);
    }

    private static ApplicationSpec read(String spec) {
        return ApplicationReader.read(text(spec)).orElseThrow().spec();
    }

    private static byte[] text(String spec) {
        return Texts.bytes(APPLICATION.formatted(spec));
    }
}
