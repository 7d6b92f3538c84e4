package io.qonnect.testbed.federation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the checkout and its launchers with a fake Java that prints its arguments. */
@DisabledOnOs(OS.WINDOWS)
class DistributionTest {
    private static final List<String> PROCESSES = List.of("agent", "watchdog", "lead", "streams", "signals", "gateway");

    @TempDir
    Path folder;

    private final Map<String, String> environment = new HashMap<>();
    private Path home = Path.of("");

    @BeforeEach
    void checkout() throws IOException {
        home = Files.createDirectories(folder.toRealPath().resolve("qonnect"));
        Path bin = Files.createDirectory(home.resolve("bin"));
        Files.copy(Path.of("../bin/launch"), bin.resolve("launch"));
        for (String process : PROCESSES) {
            Files.createSymbolicLink(bin.resolve("qonnect-" + process), Path.of("launch"));
        }
        Path java = Files.createDirectories(folder.resolve("java/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void findsCheckout() {
        Distribution found = Distribution.find();
        assertThat(found.home().resolve("routes/pom.xml")).exists();
        assertThat(List.of(
                        found.lead(),
                        found.streams(),
                        found.signals(),
                        found.gateway(),
                        found.agent(),
                        found.watchdog()))
                .allSatisfy(command -> assertThat(Path.of(command.get(0))).isExecutable());
    }

    @ParameterizedTest
    @CsvSource({"lead, routes", "streams, streams", "signals, signals", "gateway, gateway", "agent, agent-sidecar"})
    void startsJarWithOptionsAndClassArchive(String process, String module) throws Exception {
        Path target = built(module);
        assertThat(run(home.resolve("bin/qonnect-" + process), 0, "more"))
                .containsExactly(
                        "@" + home.resolve(module).resolve("src/main/jvm/java.options"),
                        "-XX:SharedArchiveFile=" + target.resolve("classes.jsa"),
                        "-jar",
                        target.resolve(module + "-1.jar").toString(),
                        "more");
    }

    /**
     * Expects external jars on the class path, because Kafka clients can load third-party login classes only from
     * there.
     */
    @ParameterizedTest
    @CsvSource({"lead, routes", "streams, streams", "signals, signals", "gateway, gateway", "agent, agent-sidecar"})
    void appendsExternalJarsToClassPath(String process, String module) throws Exception {
        Path target = built(module);
        environment.put("QONNECT_KAFKA_JARS", folder.toString());
        List<String> command = run(home.resolve("bin/qonnect-" + process), 0, "more");
        assertThat(command)
                .containsSubsequence("-cp", target.resolve(module + "-1.jar") + ":" + folder + "/*")
                .endsWith("more");
        String main = command.get(command.size() - 2);
        assertThat(Path.of("..", module, "pom.xml")).content().contains("<mainClass>" + main + "</mainClass>");

        environment.put("QONNECT_KAFKA_JARS", "/no/such/folder");
        assertThat(run(home.resolve("bin/qonnect-" + process), 3))
                .containsExactly("QONNECT_KAFKA_JARS is \"/no/such/folder\"; it must be a folder with jars.");
    }

    @Test
    void startsWatchdogWithoutClassArchive() throws Exception {
        Path target = built("agent-sidecar");
        Files.delete(target.resolve("classes.jsa"));
        assertThat(run(home.resolve("bin/qonnect-watchdog"), 0))
                .containsExactly(
                        "@" + home.resolve("agent-sidecar/src/main/jvm/watchdog.options"),
                        "-cp",
                        target.resolve("agent-sidecar-1.jar").toString(),
                        "io.qonnect.agent.WatchdogMain");
    }

    @Test
    void worksThroughSymbolicLink() throws Exception {
        Path target = built("routes");
        Path link = Files.createSymbolicLink(folder.resolve("qonnect-lead"), home.resolve("bin/qonnect-lead"));
        assertThat(run(link, 0)).contains(target.resolve("routes-1.jar").toString());
    }

    @Test
    void deletesOldReadyFile() throws Exception {
        built("agent-sidecar");
        Path ready = Files.createFile(folder.resolve("ready"));
        environment.put("QONNECT_READY_FILE", ready.toString());
        run(home.resolve("bin/qonnect-agent"), 0);
        assertThat(ready).doesNotExist();
    }

    @Test
    void environmentOptionsOverrideDefaults() throws Exception {
        built("routes");
        environment.put("QONNECT_JAVA_OPTIONS", "-Xmx1g -Dany=*");
        assertThat(run(home.resolve("bin/qonnect-lead"), 0))
                .containsSubsequence(
                        "@" + home.resolve("routes/src/main/jvm/java.options"), "-Xmx1g", "-Dany=*", "-jar");
    }

    @Test
    void explainsMissingBuild() throws Exception {
        assertThat(run(home.resolve("bin/qonnect-agent"), 3))
                .containsExactly("There is no built agent-sidecar in " + home + "/agent-sidecar/target; run"
                        + " `./mvnw -DskipTests package` in " + home + ".");
    }

    /**
     * Expects the launcher to refuse a module with jars of two versions. Two jars exist after an older commit was
     * checked out and built.
     */
    @Test
    void rejectsTwoVersions() throws Exception {
        Files.createFile(built("routes").resolve("routes-2.jar"));
        assertThat(run(home.resolve("bin/qonnect-lead"), 3))
                .containsExactly("There are two versions of routes in " + home + "/routes/target; run"
                        + " `./mvnw -DskipTests clean package` in " + home + ".");
    }

    private Path built(String module) throws IOException {
        Path target = Files.createDirectories(home.resolve(module).resolve("target"));
        for (String file : List.of(module + "-1-tests.jar", module + "-1.jar", "classes.jsa")) {
            Files.createFile(target.resolve(file));
        }
        return target;
    }

    private List<String> run(Path program, int code, String... args) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(args));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("QONNECT_"));
        builder.environment().putAll(environment);
        builder.environment().put("JAVA_HOME", folder.resolve("java").toString());
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isEqualTo(code);
        return said.lines().toList();
    }
}
