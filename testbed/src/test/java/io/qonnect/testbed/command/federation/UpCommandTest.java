package io.qonnect.testbed.command.federation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.cli.Main;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UpCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"up.lock", "keeper.lock"})
    void keepsTheLogOfAFederationThatIsStarting(String lock, @TempDir Path state) throws Exception {
        Path folder = Files.createDirectories(state.resolve("qonnect/test"));
        Path log = Files.writeString(folder.resolve("keeper.log"), "starting Kafka");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder up = new ProcessBuilder(java, Main.class.getName(), "up", "--context=test", "--clusters=sim");
        up.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        up.environment().put("XDG_STATE_HOME", state.toString());
        try (FileChannel first = FileChannel.open(folder.resolve(lock), CREATE, WRITE)) {
            first.lock();
            Process second = up.redirectErrorStream(true).start();
            String output = new String(second.getInputStream().readAllBytes(), UTF_8);
            assertThat(second.waitFor()).isEqualTo(3);
            assertThat(log).hasContent("starting Kafka");
            assertThat(output).contains("Another process");
        }
    }
}
