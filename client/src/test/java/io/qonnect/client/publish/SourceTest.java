package io.qonnect.client.publish;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceTest {
    @Test
    void findsFilesWithExtensionsInCapitals(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("WEB.YAML"), "kind: Service");
        assertThat(Source.files(folder)).containsExactly(file);
    }

    /** The file's syntax error is reported, instead of a folder without an application. */
    @Test
    void findsAnApplicationWithBrokenYaml(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("hello.yaml"), "apiVersion: qonnect.io/v1alpha1\nspec: [");
        assertThat(Source.of(folder)).isEqualTo(new Source(Source.Form.File, file));
    }
}
