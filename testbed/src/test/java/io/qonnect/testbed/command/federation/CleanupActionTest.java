package io.qonnect.testbed.command.federation;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class CleanupActionTest {
    private final List<String> done = new ArrayList<>();

    @Test
    void runsOnce() {
        CleanupAction cleanup = CleanupAction.with(() -> done.add("first"));
        cleanup.replaceAction(() -> done.add("second"));
        cleanup.close();
        cleanup.close();
        assertThat(done).containsExactly("second");
    }

    @Test
    void ignoresActionSetAfterRun() {
        CleanupAction cleanup = CleanupAction.with(() -> done.add("first"));
        cleanup.close();
        cleanup.replaceAction(() -> done.add("second"));
        cleanup.close();
        assertThat(done).containsExactly("first");
    }

    /** A command that went on would call addresses whose network is gone, and report the failure as its result. */
    @Test
    @Timeout(60)
    void signalEndsTheCommandBeforeItCanReportAFailure() throws Exception {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        WaitingCommand.class.getName())
                .start();
        try (BufferedReader output = process.inputReader()) {
            assertThat(output.readLine()).isEqualTo("waiting");
            process.toHandle().destroy();
            assertThat(output.lines()).containsExactly("interrupted", "cleaned up");
        } finally {
            process.destroyForcibly();
        }
    }

    /** A command that waits until it is interrupted. Its cleanup lasts until the command has stopped. */
    static final class WaitingCommand {
        private WaitingCommand() {}

        public static void main(String[] args) {
            CompletableFuture<Void> stopped = new CompletableFuture<Void>().completeOnTimeout(null, 20, SECONDS);
            CleanupAction cleanup = CleanupAction.with(() -> {
                stopped.join();
                System.out.println("cleaned up");
            });
            try {
                System.out.println("waiting");
                new CountDownLatch(1).await();
            } catch (InterruptedException interrupted) {
                System.out.println("interrupted");
                stopped.complete(null);
            }
            cleanup.close();
            System.out.println("failed");
        }
    }
}
