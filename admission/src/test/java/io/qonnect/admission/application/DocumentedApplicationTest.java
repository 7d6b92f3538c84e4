package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.problem.ReadResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the applications in the documentation are accepted exactly as printed. */
class DocumentedApplicationTest {
    private static final Pattern YAML = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);

    /** The manifest file that the components of the examples name. */
    private static final byte[] STORE = """
            apiVersion: v1
            kind: Service
            metadata: {name: store}
            spec: {selector: {app: store}, ports: [{port: 6379}]}
            """.getBytes(StandardCharsets.UTF_8);

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "docs/reference/application.md"})
    void isTaken(String document) throws IOException {
        List<ReadResult<Application>> applications = YAML.matcher(
                        Files.readString(Path.of("..").resolve(document)))
                .results()
                .map(found -> found.group(1))
                .filter(text -> text.contains("kind: Application\n"))
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .map(text -> ApplicationReader.read(
                        ManifestFileInliner.inline(StrictDocumentParser.inspect(text), name -> Optional.of(STORE))))
                .toList();

        assertThat(applications)
                .isNotEmpty()
                .allSatisfy(read -> assertThat(read.sentences()).isEmpty());
    }
}
