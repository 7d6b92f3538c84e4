package io.qonnect.client.changes.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.kb.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InputProblemFormatterTest {
    /** {@code helm template} without a namespace renders every object for {@code default}. */
    @Test
    void reportsCommonCauseOnce() {
        assertThat(InputProblemFormatter.sentences(problems(30)))
                .hasSize(2)
                .satisfies(all -> assertThat(all.get(0)).contains("namespace is \"default\""))
                .satisfies(all -> assertThat(all.get(1)).startsWith("The same applies to 29 more objects, as when"));
        assertThat(InputProblemFormatter.sentences(problems(1)))
                .singleElement()
                .asString()
                .contains("namespace is \"default\"");
    }

    private static List<Problem> problems(int objects) {
        String manifests = IntStream.range(0, objects)
                .mapToObj(i -> "{apiVersion: v1, kind: ConfigMap, metadata: {name: c" + i + ", namespace: default}}")
                .collect(Collectors.joining(", "));
        String text = "{apiVersion: qonnect.io/v1alpha1, kind: Application, metadata: {name: shop}, spec: {components:"
                + " [{name: web, manifests: [" + manifests + "]}]}}";
        return ApplicationReader.read(text.getBytes(StandardCharsets.UTF_8)).problems();
    }
}
