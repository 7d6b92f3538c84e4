package io.qonnect.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadyFileUpdaterTest {
    @TempDir
    Path folder;

    @Test
    void fileExistsWhileBothApplicationsRun() {
        Path file = folder.resolve("ready");
        ReadyFileUpdater readiness = readiness(file);
        readiness.set("assess", true);
        assertThat(file).doesNotExist();
        readiness.set("score", true);
        assertThat(file).exists();
        readiness.set("assess", false);
        assertThat(file).doesNotExist();
    }

    /** An unwritable ready file must not cause an exception, which would end the stream thread that writes the file. */
    @Test
    void survivesUnwritableFile() {
        ReadyFileUpdater readiness = readiness(folder.resolve("missing").resolve("ready"));
        readiness.set("assess", true);
        readiness.set("score", true);
        assertThat(readiness.isReady()).isTrue();
    }

    private static ReadyFileUpdater readiness(Path file) {
        return new ReadyFileUpdater(file, () -> {});
    }
}
