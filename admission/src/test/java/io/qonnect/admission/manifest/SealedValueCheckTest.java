package io.qonnect.admission.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealedValue;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SealedValueCheckTest {
    private final String sealed;

    SealedValueCheckTest() throws SealException {
        sealed = SealedValue.PREFIX
                + Keyring.generate()
                        .newest()
                        .seal(SealedValue.place("shop", "db", "a"), "{\"data\":\"YQ==\"}".getBytes(UTF_8));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Secret, metadata: {name: db}, data: {a: \"VALUE\"} | ",
                "Secret, metadata: {name: db}, data: {a: \"VALUE:00ff ://db\\n\"} | ",
                "Secret, metadata: {name: db, annotations: {kubectl.kubernetes.io/last-applied-configuration: \"VALUE\"}} | ",
                "Secret, metadata: {name: db}, stringData: {a: \"sealed: false\"} | ",
                "Secret, metadata: {name: db}, data: {b: \"VALUE\"} | SEALED_PLACE",
                "Secret, metadata: {name: other}, data: {a: \"VALUE\"} | SEALED_PLACE",
                "Secret, metadata: {name: db}, data: {a: \"CUT\"} | SEALED_VALUE",
                "Secret, metadata: {name: db}, data: {a: \"sealed:\"} | SEALED_VALUE",
                "Secret, metadata: {name: db}, data: {a: \"ENCODED\"} | SEALED_VALUE",
                "Secret, metadata: {name: db}, data: {a: \" VALUE\"} | SEALED_VALUE",
                "Secret, metadata: {name: db}, stringData: {a: \"VALUE\"} | SEALED_VALUE",
                "Secret, metadata: {name: db}, stringData: {a: \"pg://me:VALUE@db\"} | SEALED_VALUE",
                "Secret, metadata: {name: db, annotations: {a: \"VALUE\"}} | SEALED_VALUE",
                "ConfigMap, metadata: {name: db}, data: {a: \"VALUE\"} | SEALED_VALUE",
                "ConfigMap, metadata: {name: db}, binaryData: {a: \"VALUE\"} | SEALED_VALUE"
            })
    void acceptsASealedValueOnlyWholeAndInItsPlace(String object, @Nullable String code) {
        List<Problem> problems = read(object.replace("ENCODED", "@1")
                .replace("CUT", "@2")
                .replace("VALUE", sealed)
                .replace("@1", Base64.getEncoder().encodeToString(sealed.getBytes(UTF_8)))
                .replace("@2", sealed.substring(0, sealed.length() - 9)));
        assertThat(problems)
                .extracting(Problem::code)
                .isEqualTo(Stream.ofNullable(code).toList());
        assertThat(problems)
                .allSatisfy(problem ->
                        assertThat(problem.sentence()).startsWith("line 1").doesNotContain("eyJ", "c2Vh"));
    }

    @Test
    void boundsTheNumberOfValues() {
        String values = IntStream.rangeClosed(0, SealedValueCheck.MAX_VALUES)
                .mapToObj(i -> "k" + i + ": '" + sealed + "'")
                .collect(Collectors.joining(", "));
        assertThat(read("Secret, metadata: {name: db}, data: {" + values + "}"))
                .extracting(Problem::code)
                .containsExactly(ErrorCodes.TOO_LARGE);
    }

    private static List<Problem> read(String object) {
        return ApplicationReader.read(
                        ("{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {components: [{name: web, manifests: [{apiVersion: v1, kind: "
                                        + object + "}]}]}}")
                                .getBytes(UTF_8))
                .problems();
    }
}
