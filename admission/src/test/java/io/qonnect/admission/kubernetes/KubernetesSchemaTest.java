package io.qonnect.admission.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KubernetesSchemaTest {
    private static final Path FILE = Path.of("src", "main", "resources", "kubernetes", "schema.txt");

    private static final List<String> HEAD = List.of(
            "# The fields of the kinds that an application may have, by Kubernetes' OpenAPI document (Apache-2.0, The"
                    + " Kubernetes Authors).",
            "# Written by KubernetesSchemaTest out of the models of io.kubernetes:client-java-api: run it with"
                    + " -Dqonnect.schema.write=true",
            "# after an update of that library. \"!\" marks what must be given.");

    @Test
    void isWhatKubernetesPublishes() throws IOException, ReflectiveOperationException {
        List<String> lines = new ArrayList<>(HEAD);
        lines.addAll(PublishedSchema.lines());
        if (Boolean.getBoolean("qonnect.schema.write")) {
            Files.write(FILE, lines);
        }

        assertThat(Files.readAllLines(FILE)).isEqualTo(lines);
    }
}
