package io.qonnect.testbed.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.qonnect.testbed.TestbedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Acts on an ended process whose id the kernel has given to another one. Each case runs in a JVM with its own PID
 * namespace, in which the next id can be chosen.
 */
class ReusedProcessIdTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    enum Action {
        WAIT,
        KILL,
        PAUSE,
        RESUME
    }

    @ParameterizedTest
    @EnumSource
    void leavesTheOtherProcessAlone(Action action) throws IOException {
        try (ChildProcess probe = inNamespace("probe", "cat", "/proc/sys/kernel/ns_last_pid")) {
            assumeTrue(probe.waitExit(PATIENCE) && probe.exitCode() == 0, "this user may not create a PID namespace");
        }
        // without compiler and collector threads, no new thread takes the chosen id
        try (ChildProcess jvm = inNamespace(
                "case",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xint",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path"),
                Scenario.class.getName(),
                action.name(),
                folder.toString())) {
            assertThat(jvm.waitExit(PATIENCE)).isTrue();
            assertThat(jvm.exitCode()).as(Files.readString(jvm.log())).isZero();
        }
    }

    private ChildProcess inNamespace(String name, String... command) {
        // env reports a missing unshare by its exit code
        List<String> all =
                new ArrayList<>(List.of("env", "unshare", "--map-root-user", "--pid", "--kill-child", "--mount-proc"));
        all.addAll(List.of(command));
        return start(folder, name, all);
    }

    private static ChildProcess start(Path folder, String name, List<String> command) {
        return ChildProcess.start(new ChildProcessSpec(name, command, Map.of(), folder.resolve(name + ".log"), false));
    }

    /** The program that runs in the namespace. A failed assertion ends it with code 1. */
    static final class Scenario {
        private Scenario() {}

        public static void main(String[] arguments) throws IOException {
            Path folder = Path.of(arguments[1]);
            ChildProcess ended = start(folder, "ended", List.of("sleep", "600"));
            ended.kill();
            Files.writeString(Path.of("/proc/sys/kernel/ns_last_pid"), Long.toString(ended.pid() - 1));
            try (ChildProcess other = start(folder, "other", List.of("sleep", "600"))) {
                assertThat(other.pid()).isEqualTo(ended.pid());

                switch (Action.valueOf(arguments[0])) {
                    case WAIT ->
                        assertThat(ended.waitExit(Duration.ofSeconds(1))).isTrue();
                    case KILL -> ended.kill();
                    case PAUSE -> assertThatThrownBy(ended::pause).isInstanceOf(TestbedException.class);
                    case RESUME -> assertThatThrownBy(ended::resume).isInstanceOf(TestbedException.class);
                }

                assertThat(other.alive()).isTrue();
            }
        }
    }
}
