package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.problem.ReadResult;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a user who follows the fix suggested in an error message gets the intended application. */
class RemedyTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rescheduling: {minImprovementPercent: 10%} | Write minImprovementPercent: 10.",
                "rescheduling: {minImprovementPercent: '7,5'} | Write minImprovementPercent: 7.5.",
                "rescheduling: {minImprovementPercent: 500} | Write such a number.",
                "failover: {cluster: {tolerationSeconds: '30'}} | Write tolerationSeconds: 30.",
                "failover: {cluster: {tolerationSeconds: 30.0}} | Write tolerationSeconds: 30.",
                "rescheduling: {cooldown: 5 min} | Write cooldown: \"5m\".",
                "rescheduling: {cooldown: 30} | Write it with one of these units.",
                "qos: {weights: {energy: '0,5'}} | Write energy: 0.5.",
                "qos: {constraints: [{metric: power.node, op: lt, value: '2,400 mW'}]} | or \"2400 mW\" if it"
                        + " separates thousands.",
                "failover: {fencing: true} | it must be None or Strict. Write fencing: Strict.",
                "failover: {fencing: strict} | Write \"Strict\" if you meant that.",
                "qos: {constraints: [{metric: power.node, op: <=, value: 3 W}]} | Write op: lte.",
                "qos: {constraints: [{metric: power.node, op: ge, value: 3 W}]} | Write op: gte."
            })
    void saysWhatWasMeant(String spec, String end) {
        assertThat(read(Texts.minimal().replace("#spec", spec)).sentences())
                .singleElement()
                .asString()
                .endsWith(end);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rescheduling: {cooldown: 0}",
                "rescheduling: {cooldown: 30 s}",
                "startDeadline: 1h 30m",
                "qos: {constraints: [{metric: memory.allocatable, op: gte, value: 4 GiB}]}"
            })
    void takesWhatIsClear(String spec) {
        assertThat(read(Texts.minimal().replace("#spec", spec)).problems()).isEmpty();
    }

    /**
     * The reader must tolerate the metadata, such as labels and annotations, that Helm, Kustomize and Argo CD put on
     * every object.
     */
    @Test
    void passesOverWhatOtherToolsWriteOnEveryObject() {
        Application plain = read(Texts.minimal()).orElseThrow();
        String written = Texts.minimal()
                .replace("{name: mini}", "{name: mini, annotations: {c: d}, creationTimestamp: null, uid: x}");
        assertThat(read(written).orElseThrow()).isEqualTo(plain);
    }

    @Test
    void meansTheFieldThatNamesFiles() {
        String text = Texts.minimal().replace("manifests:", "manifestFile: web.yaml\n    x-manifests:");
        assertThat(read(text).sentences()).first().asString().endsWith("Write \"manifestFiles\" if you meant that.");
        assertThat(read(text).sentences()).noneMatch(sentence -> sentence.contains("is missing"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "kind: Service\\n"
                        + "spec:\\n"
                        + "  ports: {{ .Values.ports }} | f.yaml, line 3, column 10: the document is a template of Helm,",
                "{{- if .Values.on }}\\n"
                        + "kind: Service\\n"
                        + "{{- end }} | f.yaml, line 1, column 1: the document is a template of Helm,",
                "kind: Service\\nspec: [ | f.yaml, line 3, column 1: the document is not YAML here:",
                "kind: Kustomization\\n"
                        + "apiVersion: kustomize.config.k8s.io/v1beta1 | is a Kustomization; its objects are those that"
                        + " kubectl makes of it.",
                "resources: [a.yaml] | is a Kustomization;"
            })
    void recognisesFilesThatAreNoManifests(String file, String sentence) {
        byte[] application = Texts.bytes("{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: mini},"
                + " spec: {components: [{name: web, manifestFiles: [f.yaml]}]}}");
        assertThat(ApplicationReader.read(ManifestFileInliner.inline(
                                StrictDocumentParser.inspect(application),
                                name -> Optional.of(Texts.bytes(file.replace("\\n", "\n")))))
                        .sentences())
                .singleElement()
                .asString()
                .contains(sentence);
    }

    private static ReadResult<Application> read(String text) {
        return ApplicationReader.read(Texts.bytes(text));
    }
}
