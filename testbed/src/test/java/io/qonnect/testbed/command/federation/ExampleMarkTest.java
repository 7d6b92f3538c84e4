package io.qonnect.testbed.command.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.qonnect.testbed.federation.ClusterKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExampleMarkTest {
    @TempDir
    Path folder;

    /** Does what {@code up} does to the folder before any process starts. */
    private void begin(@Nullable String example) throws IOException {
        UnfinishedStart.begin(folder, ClusterKind.sim);
        ExampleMark.rejectOtherData(folder, example);
        if (example != null) {
            ExampleMark.write(folder, example);
        }
        Files.createDirectories(folder.resolve("broker"));
    }

    private void run(@Nullable String example) throws IOException {
        begin(example);
        Files.createFile(folder.resolve("context.json"));
        UnfinishedStart.finish(folder);
    }

    @Test
    void refusesAnExampleOnTheDataOfAPlainFederation() throws IOException {
        run(null);

        assertThatThrownBy(() -> begin("regions")).hasMessageContainingAll("without --example", " down --context ");
        assertThat(folder.resolve("broker")).exists();
    }

    @Test
    void refusesAPlainFederationOnTheDataOfAnExample() throws IOException {
        run("regions");

        assertThatThrownBy(() -> begin(null)).hasMessageContaining("with --example regions");
    }

    @Test
    void namesTheFolderIfDownWouldNotFindIt() throws IOException {
        run("regions");
        Files.delete(folder.resolve("context.json"));

        assertThatThrownBy(() -> begin(null)).hasMessageContaining("by removing " + folder);
    }

    @Test
    void goesOnWithTheSameExample() throws IOException {
        run("regions");

        begin("regions");

        assertThat(UnfinishedStart.isMarked(folder)).isFalse();
    }

    @Test
    void forgetsAnExampleThatNeverRan() throws IOException {
        begin("regions");

        assertThatCode(() -> begin(null)).doesNotThrowAnyException();
        assertThat(ExampleMark.read(folder)).isEmpty();
    }
}
