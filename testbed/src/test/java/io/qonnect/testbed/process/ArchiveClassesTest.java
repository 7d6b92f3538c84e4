package io.qonnect.testbed.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script {@code archive-classes} with stubs for Java, etcd and the launcher. */
class ArchiveClassesTest {
    private static final String SCRIPT = "testbed/src/main/jvm/archive-classes";

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({"Listed$Inner, false", "Renamed, true"})
    void recordsAgainOnlyWhenAListedClassIsGone(String built, boolean records) throws Exception {
        write(SCRIPT, Files.readString(Path.of("..", SCRIPT)));
        write("bin/java", "#!/bin/sh");
        write("bin/etcd", "#!/bin/sh");
        write("lib/classlist", "java/lang/Object");
        write("qonnect", "#!/bin/sh\ntouch recorded");
        write("client/target/classes/io/qonnect/" + built + ".class", "");
        for (String module : List.of("agent-sidecar", "routes", "streams", "signals", "gateway", "cli", "testbed")) {
            write(module + "/target/" + module + "-1.jar", "");
            write(module + "/target/classes.lst", "java/lang/Object\nio/qonnect/Listed$Inner");
        }
        ProcessBuilder script = new ProcessBuilder("sh", root.resolve(SCRIPT).toString(), root.toString());
        script.environment().put("PATH", root.resolve("bin") + ":" + System.getenv("PATH"));

        assertThat(script.start().waitFor()).isZero();
        assertThat(Files.exists(root.resolve("recorded"))).isEqualTo(records);
    }

    private void write(String name, String content) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
