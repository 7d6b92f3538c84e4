package io.qonnect.testbed.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FoldersTest {
    @Test
    void unusedSkipsTheFoldersOfEarlierRuns(@TempDir Path parent) {
        Path wanted = parent.resolve("demo-1");

        assertThat(Folders.create(Folders.unused(wanted))).isEqualTo(wanted);
        assertThat(Folders.create(Folders.unused(wanted))).isEqualTo(parent.resolve("demo-1-2"));
        assertThat(Folders.unused(wanted)).isEqualTo(parent.resolve("demo-1-3"));
    }
}
