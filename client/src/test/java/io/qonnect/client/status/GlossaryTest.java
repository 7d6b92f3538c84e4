package io.qonnect.client.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.client.status.component.AppState;
import io.qonnect.kb.decision.CopyState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the glossary explains every state. */
class GlossaryTest {
    @Test
    void explainsEveryState() throws IOException {
        assertThat(Files.readString(Path.of("../docs/concepts/health.md")))
                .contains(rows("application", AppState.values()))
                .contains(rows("copy", CopyState.values()))
                .contains(rows("cluster", ClusterStatus.State.values()))
                .contains(rows("lead", LeadStatus.State.values()));
    }

    private static List<String> rows(String of, Enum<?>[] states) {
        return Arrays.stream(states)
                .filter(state -> state != CopyState.UNKNOWN)
                .map(state -> "\n| " + of + " | `" + state + "` | ")
                .toList();
    }
}
