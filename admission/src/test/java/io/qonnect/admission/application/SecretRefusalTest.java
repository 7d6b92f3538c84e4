package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.document.AmbiguousScalarDetector;
import io.qonnect.admission.document.DeadLetterFactory;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.record.DeadLetter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that no error, warning or dead letter contains the value of a Secret, which is 7654321 in all inputs. */
class SecretRefusalTest {
    private static final String VALUE = "7654321";
    private static final String HEAD = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n";
    private static final String CIPHER = "ENC[AES256_GCM,data:Tr7o,iv:1=,tag:2==,type:str]";
    private static final String SOPS = "sops: {mac: '" + CIPHER + "', version: 3.9.0}\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stringData: {p: 7654321}",
                "stringData: {p: 07654321}",
                "stringData: {p: 7654321.5}",
                "data: {p: 7654321}",
                "data: {p: x7654321x}",
                "stringData: x7654321",
                "data: [x7654321]",
                "stringData: {p: 76543217654321765432176543217}",
                "stringData: {p: *x7654321}",
                "stringData: {p: !x7654321 }",
                "stringData: {p: !x7654321!y z}",
                "stringData: {*x7654321 : a}",
                "stringData: {p: {x7654321: 1, x7654321: 2}}",
                "stringData: {p: {07654321: a}}",
                "stringData: {p:7654321, p:7654321}",
                "stringData: {p=7654321: a}",
                "stringData:\n  p: {{ x7654321 }}",
                "stringData:\n  p: \"\\U7654321x\"",
                "stringData:\n  p: 'x7654321",
                "stringData:\n  p: a: 7654321",
                "stringData:\np: *x7654321",
                "strngData: {p: !x7654321 }",
                "p=7654321: a",
                "stringData:\n  p: |x7654321",
                "stringData: {p: x7654321}\ntype: 3"
            })
    void quotesNoValue(String fields) {
        String manifest = HEAD + fields + "\n";

        assertRefusedWithoutValue(bytes(application(manifest)));
        assertRefusedWithoutValue(bytes(application(fields + "\n" + HEAD)));
        assertRefusedWithoutValue(application(manifest).getBytes(StandardCharsets.UTF_16));
        assertRefusedWithoutValue(bytes(manifest));
        assertThat(StrictDocumentParser.readFile(bytes(manifest)).sentences())
                .noneMatch(sentence -> sentence.contains(VALUE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'{\"kind\": \"Secret\", \"data\": {\"p\": \"7654321\"}}'",
                "{apiVersion: v1, kind: secret, metadata: {name: db}, data: {p: 7654321}}",
                "{apiVersion: v1, kind: Secert, metadata: {name: db}, data: {p: !x7654321 }}",
                "{apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: Secret, metadata: {name: db}, data: {p: 7654321}}]}"
            })
    void quotesNoValueOfMalformedObject(String manifest) {
        assertRefusedWithoutValue(bytes(application(manifest)));
    }

    @Test
    void quotesNoValueOfJson() {
        assertRefusedWithoutValue(bytes("{\"stringData\": {\"p\": 7654321e999}, \"kind\": \"Secret\"}"));
    }

    @Test
    void stillSaysWhereAndWhat() {
        assertThat(ApplicationReader.read(bytes(application(HEAD + "stringData: {p: 7654321}")))
                        .sentences())
                .singleElement()
                .asString()
                .contains("line 12", "stringData.p is a number; it must be text. Quote it.");
    }

    @Test
    void remarksQuoteNoValue() {
        assertThat(AmbiguousScalarDetector.warnings(bytes(HEAD + "stringData: {p: 7654321_0}"), "db.yaml"))
                .singleElement()
                .asString()
                .startsWith("db.yaml, line 4: a word is a number")
                .doesNotContain(VALUE);
    }

    @Test
    void refusesWhatSopsEncrypted() {
        String encoded = Base64.getEncoder().encodeToString(bytes(CIPHER));
        List<String> inputs = List.of(
                application(HEAD + "stringData: {p: '" + CIPHER + "'}\n" + SOPS),
                application(HEAD + "stringData: {p: '" + CIPHER + "'}"),
                application(HEAD + "data: {p: " + encoded + "}"),
                application("apiVersion: '" + CIPHER + "'\nkind: '" + CIPHER + "'\n" + SOPS),
                application(HEAD) + SOPS,
                HEAD + SOPS);

        assertThat(inputs)
                .allSatisfy(
                        input -> assertThat(ApplicationReader.read(bytes(input)).sentences())
                                .singleElement()
                                .asString()
                                .contains("is encrypted by SOPS", "sops --decrypt", "ExternalSecret"));
    }

    @Test
    void acceptsWhatIsDecryptedInTheCluster() {
        String ofOperator = "apiVersion: isindir.github.com/v1alpha3\nkind: SopsSecret\nmetadata: {name: db}\n" + SOPS;
        String ofContainer = HEAD + "stringData:\n  file.yaml: |\n    p: " + CIPHER + "\n    " + SOPS;

        assertThat(ApplicationReader.read(bytes(application(ofOperator))).sentences())
                .isEmpty();
        assertThat(ApplicationReader.read(bytes(application(ofContainer))).sentences())
                .isEmpty();
    }

    private static void assertRefusedWithoutValue(byte[] input) {
        List<Problem> problems = ApplicationReader.read(input).problems();
        assertThat(problems).isNotEmpty();
        DeadLetter letter = DeadLetterFactory.of("specs", 0, 0, null, input, problems);
        assertThat(letter.problems()).noneMatch(sentence -> sentence.contains(VALUE));
        assertThat(letter.value()).isEmpty();
    }

    private static String application(String manifest) {
        return """
            apiVersion: qonnect.io/v1alpha1
            kind: Application
            metadata: {name: shop}
            spec:
              components:
              - name: web
                manifests:
                -
            """ + manifest.indent(6);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
