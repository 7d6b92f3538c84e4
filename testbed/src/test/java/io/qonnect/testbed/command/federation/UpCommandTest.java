package io.qonnect.testbed.command.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import io.qonnect.cli.remote.LoginStore;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UpCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"up.lock", "keeper.lock"})
    void keepsTheLogOfAFederationThatIsStarting(String lock, @TempDir Path state) throws Exception {
        Path folder = Files.createDirectories(state.resolve("qonnect/test"));
        Path log = Files.writeString(folder.resolve("keeper.log"), "starting Kafka");

        try (FileChannel first = FileChannel.open(folder.resolve(lock), CREATE, WRITE)) {
            first.lock();
            Process second = up(state, "--context=test").start();
            String output = new String(second.getInputStream().readAllBytes(), UTF_8);
            assertThat(second.waitFor()).isEqualTo(3);
            assertThat(log).hasContent("starting Kafka");
            assertThat(output).contains("Another process");
        }
    }

    @Test
    void leavesTheContextOfALogin(@TempDir Path state) throws Exception {
        ProcessHandle keeper = ProcessHandle.current();
        Files.writeString(
                Files.createDirectories(state.resolve("qonnect/default")).resolve("context.json"),
                "{\"rung\": \"sim\", \"profile\": \"fast\", \"keeper\": {\"pid\": " + keeper.pid() + ", \"since\": \""
                        + keeper.info().startInstant().orElseThrow() + "\"}}");
        LoginStore logins = new LoginStore(Map.of("XDG_STATE_HOME", state.toString()));
        logins.use("prod");

        Process up = up(state).start();
        String output = new String(up.getInputStream().readAllBytes(), UTF_8);
        assertThat(up.waitFor()).as(output).isZero();
        assertThat(output).contains("runs already", "context --use prod");
        assertThat(logins.current()).isEmpty();
    }

    private static ProcessBuilder up(Path state, String... options) {
        ProcessBuilder up = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                Main.class.getName(),
                "up",
                "--clusters=sim");
        up.command().addAll(List.of(options));
        up.environment().remove("QONNECT_CONTEXT");
        up.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        up.environment().put("XDG_STATE_HOME", state.toString());
        return up.redirectErrorStream(true);
    }
}
