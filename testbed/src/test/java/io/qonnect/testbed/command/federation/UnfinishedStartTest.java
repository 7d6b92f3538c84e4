package io.qonnect.testbed.command.federation;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.federation.ClusterKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnfinishedStartTest {
    @TempDir
    Path folder;

    private Path startWithData() throws IOException {
        Files.createFile(folder.resolve("up.lock"));
        UnfinishedStart.begin(folder, ClusterKind.sim);
        return Files.writeString(Files.createDirectory(folder.resolve("broker")).resolve("records"), "nine clusters");
    }

    @Test
    void removesTheDataOfAStartThatNeverFinished() throws IOException {
        Path data = startWithData();

        UnfinishedStart.begin(folder, ClusterKind.sim);

        assertThat(data).doesNotExist();
        assertThat(folder.resolve("up.lock")).exists();
    }

    @Test
    void keepsTheDataOfAFederationThatRanAlthoughItsNextStartFails() throws IOException {
        Path data = startWithData();
        UnfinishedStart.finish(folder);

        UnfinishedStart.begin(folder, ClusterKind.sim);
        UnfinishedStart.begin(folder, ClusterKind.sim);

        assertThat(data).hasContent("nine clusters");
    }

    @Test
    void keepsTheDataOfAFederationThatWasKilledRightAfterItsStart() throws IOException {
        Path data = startWithData();
        Files.createFile(folder.resolve("context.json"));

        UnfinishedStart.begin(folder, ClusterKind.sim);

        assertThat(data).hasContent("nine clusters");
    }
}
