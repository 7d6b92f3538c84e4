package io.qonnect.admission.application;

import static io.qonnect.admission.fixture.SpreadDocuments.ALL;
import static io.qonnect.admission.fixture.SpreadDocuments.TWO;
import static io.qonnect.admission.fixture.SpreadDocuments.application;
import static io.qonnect.admission.fixture.SpreadDocuments.component;
import static io.qonnect.admission.fixture.SpreadDocuments.configMap;
import static io.qonnect.admission.fixture.SpreadDocuments.deployment;
import static io.qonnect.admission.fixture.SpreadDocuments.read;
import static io.qonnect.admission.fixture.SpreadDocuments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks where <code>${cluster.name}</code> and <code>${cluster.label.KEY}</code> may stand. */
class ClusterPlaceholderCheckTest {
    private static final String OBJECT = "spec.components[0].manifests[0]";
    private static final String CONTAINER = OBJECT + ".spec.template.spec.containers[0]";
    private static final String READS = "envFrom: [{configMapRef: {name: settings}}]";

    private static String env(String value) {
        return deployment("web", "env: [{name: SITE, value: '" + value + "'}]", "");
    }

    private static void assertRefused(String path, String fix, String... components) {
        SpreadReaderTest.assertRefused(read(application("", components)), ErrorCodes.PLACEHOLDER, path, fix);
    }

    private static void assertAccepted(String... components) {
        assertThat(read(application("", components)).sentences()).isEmpty();
    }

    @Test
    void acceptsEnvironmentValuesAndConfigMapData() {
        assertAccepted(component(
                "web",
                ALL,
                env("${cluster.name}.${cluster.label.topology.kubernetes.io/zone}"),
                configMap("${cluster.name}")));
    }

    @Test
    void refusesOtherPlaces() {
        assertRefused(
                CONTAINER + ".args[0]",
                "$(NAME)",
                component("web", ALL, deployment("web", "args: ['--site=${cluster.name}']", "")));
        assertRefused(
                CONTAINER + ".image",
                "environment variable",
                component("web", TWO, deployment("web").replace("image: c", "image: 'c:${cluster.label.arch}'")));
        assertRefused(
                OBJECT + ".metadata.annotations.site",
                "environment variable",
                component(
                        "web",
                        ALL,
                        configMap("a")
                                .replace("name: settings", "name: settings, annotations: {site: '${cluster.name}'}")));
    }

    @Test
    void refusesASecretWithoutQuotingIt() {
        String secret =
                "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {word: '${cluster.label.hidden} ${cluster.labels.hidden}'}}";
        assertThat(read(application("", component("web", ALL, secret))).sentences())
                .singleElement()
                .asString()
                .contains("placeholder")
                .doesNotContain("hidden");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ${cluster.labels.zone}   | ${cluster.label.zone}
            ${cluster.label[zone]}   | ${cluster.label.zone}
            ${cluster.label}         | ${cluster.label.KEY}
            ${cluster.nmae}          | ${cluster.name}
            ${Cluster.Name}          | ${cluster.name}
            ${ cluster.name }        | ${cluster.name}
            """)
    void correctsMisspellings(String written, String meant) {
        assertRefused(CONTAINER + ".env[0].value", meant, component("web", ALL, env(written)));
    }

    @Test
    void leavesOtherTextAlone() {
        assertAccepted(component("web", ALL, env("${cluster.size} ${cluster.name.prefix} ${CLUSTER_NAME}")));
        assertAccepted(
                component("search", "", deployment("search", "args: ['${cluster.name} ${cluster.labels}']", "")),
                component("web", ALL, deployment("web")));
    }

    @Test
    void sharesAConfigMapOnlyAmongSpreadComponents() {
        String settings = configMap("${cluster.name}");
        assertAccepted(component("a", ALL, settings), component("b", TWO, deployment("b", READS, "")));
        assertAccepted(component("a", "", configMap("plain")), component("b", TWO, deployment("b", READS, "")));
        assertRefused(
                OBJECT, "List it in b", component("a", "", settings), component("b", TWO, deployment("b", READS, "")));
        assertRefused(
                OBJECT,
                "give b an object of its own",
                component("a", ALL, settings),
                component("b", "", deployment("b", READS, "")));
    }

    @Test
    void acceptsAComponentNamedClusterUnlessItsNameIsAmbiguous() {
        String provider = component("cluster", "", service("cluster"));
        String calls = "connectivity: [{target: cluster}]";
        assertAccepted(provider, component("web", calls, env("${cluster.host} ${cluster.name}")));
        assertAccepted(provider, component("web", calls + ", " + TWO, env("${cluster.host} ${cluster.label.zone}")));
        SpreadReaderTest.assertRefused(
                read(application("", provider, component("web", TWO, env("${cluster.name}")))),
                ErrorCodes.NAME,
                "spec.components[0].name",
                "Rename");
    }

    @Test
    void limitsWhatADecisionAndACommandMustHold() {
        String many = IntStream.range(0, 17)
                .mapToObj(i -> "${cluster.label.k" + i + "}")
                .collect(Collectors.joining());
        assertThat(read(application("", component("web", ALL, env(many)))).problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.TOO_LARGE);
        String repeated = configMap("${cluster.label.k}".repeat(45_000));
        assertThat(read(application("", component("web", ALL, repeated))).problems())
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.TOO_LARGE);
        assertAccepted(component("web", "", repeated));
    }
}
