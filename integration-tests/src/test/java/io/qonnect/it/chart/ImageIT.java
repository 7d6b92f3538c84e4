package io.qonnect.it.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Assembles the images as directories and checks that the files copied by the Dockerfile are enough to start each
 * process.
 */
@DisabledOnOs(OS.WINDOWS)
class ImageIT {
    private static final Path CHECKOUT = Path.of("..");

    @TempDir
    Path image;

    @ParameterizedTest
    @CsvSource({
        "agent, qonnect-agent",
        "agent, qonnect-watchdog",
        "control, qonnect-lead",
        "control, qonnect-streams",
        "control, qonnect-signals",
        "control, qonnect-gateway"
    })
    void containAllFilesOfTheirProcess(String target, String process) throws IOException {
        copy("java");
        copy(target);
        try (ChildProcess proc = ChildProcess.start(new ChildProcessSpec(
                process,
                List.of(image.resolve("bin").resolve(process).toString()),
                Map.of("QONNECT_PROFILE", "none", "QONNECT_GATEWAY_LOGIN", "nobody"),
                image.resolve("log"),
                false))) {
            assertThat(proc.waitExit(Duration.ofMinutes(1))).isTrue();
            assertThat(Files.readString(proc.log()))
                    .contains(
                            switch (process) {
                                case "qonnect-signals" -> "QONNECT_SIGNALS_FILE is not set";
                                case "qonnect-gateway" -> "QONNECT_GATEWAY_LOGIN is 'nobody'";
                                default -> "QONNECT_PROFILE is \"none\"; it must be default or fast.";
                            });
            assertThat(proc.exitCode()).isEqualTo(2);
        }
    }

    /** Executes the COPY lines of one build target. */
    private void copy(String target) throws IOException {
        boolean inTarget = false;
        for (String line : Files.readAllLines(CHECKOUT.resolve("Dockerfile"))) {
            inTarget = line.startsWith("FROM ") ? line.endsWith(" AS " + target) : inTarget;
            if (inTarget && line.startsWith("COPY ")) {
                List<String> paths = List.of(line.substring("COPY ".length()).split(" ", -1));
                Path into = image.resolve(paths.getLast());
                for (String from : paths.subList(0, paths.size() - 1)) {
                    copy(from, into);
                }
            }
        }
    }

    /**
     * Copies the content of a directory or the files that match a pattern. Test jars are excluded, as in .dockerignore.
     */
    private static void copy(String from, Path into) throws IOException {
        Path source = CHECKOUT.resolve(from);
        boolean folder = Files.isDirectory(source);
        Path parent = folder ? source : source.resolveSibling("");
        PathMatcher wanted = FileSystems.getDefault()
                .getPathMatcher("glob:" + (folder ? "*" : source.getFileName().toString()));
        Files.createDirectories(into);
        try (Stream<Path> files = Files.list(parent)) {
            for (Path file : files.filter(f ->
                            wanted.matches(f.getFileName()) && !f.toString().endsWith("-tests.jar"))
                    .toList()) {
                Files.copy(file, into.resolve(file.getFileName()), LinkOption.NOFOLLOW_LINKS);
            }
        }
    }
}
