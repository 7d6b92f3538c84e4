package io.qonnect.client.changes.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassifiedInputPathTest {
    @Test
    void findsFilesWithExtensionsInCapitals(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("WEB.YAML"), "kind: Service");
        assertThat(ClassifiedInputPath.files(folder)).containsExactly(file);
    }

    /**
     * The broken file must be recognised as the application, so that the user sees its syntax error instead of an error
     * about a folder without an application.
     */
    @Test
    void findsAnApplicationWithBrokenYaml(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("hello.yaml"), "apiVersion: qonnect.io/v1alpha1\nspec: [");
        assertThat(ClassifiedInputPath.of(folder))
                .isEqualTo(new ClassifiedInputPath(ClassifiedInputPath.InputType.File, file));
    }
}
