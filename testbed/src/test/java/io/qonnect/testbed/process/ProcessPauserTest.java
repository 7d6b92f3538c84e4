package io.qonnect.testbed.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pauses a process that has a thread which cannot take a signal, like a thread that waits for a disk. Needs Python. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class ProcessPauserTest {
    /** A program whose function {@code block} waits in the kernel until the test opens a named pipe. */
    private static final String BLOCKING = """
            import os, sys, threading, time
            os.mkfifo(sys.argv[1])
            def block():
                os.posix_spawnp("true", ["true"], {}, file_actions=[(os.POSIX_SPAWN_OPEN, 0, sys.argv[1], os.O_RDONLY, 0)])
            %s
            time.sleep(600)
            """;

    private static final String PENDING_SIGSTOP = "0000000000040000";

    @TempDir
    Path folder;

    @AfterEach
    void openPipe() throws IOException {
        // Opening for both directions does not wait for a reader.
        new RandomAccessFile(folder.resolve("pipe").toFile(), "rw").close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "block()",
                "threading.Thread(target=block).start()",
                "open('/proc/self/comm', 'wb', buffering=0).write(b'a) T \\xff'); block()"
            })
    void returnsOnceEveryThreadHasStopped(String shape) throws Exception {
        try (ChildProcess process = startBlocked(shape)) {
            CompletableFuture<Void> pause = CompletableFuture.runAsync(
                    process::pause, Thread.ofPlatform().daemon()::start);
            await().during(Duration.ofSeconds(1)).until(() -> !pause.isDone());

            openPipe();
            pause.get(30, SECONDS);
            assertThat(threadStates(process)).containsOnly("T (stopped)");
        }
    }

    @Test
    void returnsIfTheProcessEndsInstead() throws Exception {
        try (ChildProcess process = startBlocked("block()")) {
            CompletableFuture<Void> pause = CompletableFuture.runAsync(
                    process::pause, Thread.ofPlatform().daemon()::start);
            await().until(() ->
                    status(Path.of("/proc/" + process.pid()), "ShdPnd:").equals(PENDING_SIGSTOP));

            process.kill();
            assertThat(pause).succeedsWithin(Duration.ofSeconds(30));
        }
    }

    private ChildProcess startBlocked(String shape) {
        ChildProcess process = ChildProcess.start(new ChildProcessSpec(
                "blocked",
                List.of(
                        "python3",
                        "-c",
                        BLOCKING.formatted(shape),
                        folder.resolve("pipe").toString()),
                Map.of(),
                folder.resolve("blocked.log"),
                false));
        ReadinessWaiter.awaitOrKill(
                process,
                Duration.ofSeconds(30),
                () -> Files.exists(folder.resolve("pipe"))
                        && ProcessHandle.of(process.pid())
                                        .orElseThrow()
                                        .children()
                                        .count()
                                == 1);
        return process;
    }

    private static List<String> threadStates(ChildProcess process) throws IOException {
        try (var threads = Files.list(Path.of("/proc/" + process.pid() + "/task"))) {
            return threads.map(thread -> status(thread, "State:")).toList();
        }
    }

    private static String status(Path thread, String field) {
        try (var lines = Files.lines(thread.resolve("status"), ISO_8859_1)) {
            return lines.filter(line -> line.startsWith(field))
                    .findFirst()
                    .orElseThrow()
                    .substring(field.length())
                    .strip();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
