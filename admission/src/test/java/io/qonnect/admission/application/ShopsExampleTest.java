package io.qonnect.admission.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Spread;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that {@code examples/shops} is what its README and the guide say. */
class ShopsExampleTest {
    private static final Path FOLDER = Path.of("..", "examples", "shops");
    private static final Pattern EDIT = Pattern.compile("sed 's/([^/]+)/([^/]+)/'");

    @Test
    void hasATillAtEverySiteAndABackendInTwoZones() throws IOException {
        ApplicationSpec spec = read(Files.readString(FOLDER.resolve("application.yaml")));

        assertThat(spec.components())
                .extracting(ComponentSpec::spread)
                .containsExactlyInAnyOrder(
                        Spread.all(List.of(new Spread.ReplicaOverride(Map.of("size", "large"), 3))),
                        Spread.over(2, "zone"));
        assertThat(spec.rollout()).extracting(RolloutSpec::onFailure).isEqualTo(RolloutSpec.OnFailure.Rollback);
    }

    @ParameterizedTest
    @ValueSource(strings = {"README.md", "../../docs/tasks/roll-out-to-sites.md"})
    void eachEditInTheCommandsChangesOnlyTheTill(String page) throws IOException {
        String document = Files.readString(FOLDER.resolve("application.yaml"));
        ApplicationSpec before = read(document);

        assertThat(EDIT.matcher(Files.readString(FOLDER.resolve(page)))
                        .results()
                        .toList())
                .hasSize(2)
                .allSatisfy(edit -> {
                    ApplicationSpec after = read(document.replace(edit.group(1), edit.group(2)));
                    assertThat(after.component("till")).isNotEqualTo(before.component("till"));
                    assertThat(after.component("backend")).isEqualTo(before.component("backend"));
                });
    }

    private static ApplicationSpec read(String document) {
        return ApplicationReader.read(document.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .spec();
    }
}
