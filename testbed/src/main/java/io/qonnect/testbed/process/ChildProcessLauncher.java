package io.qonnect.testbed.process;

import io.qonnect.testbed.TestbedException;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Starts processes that end with this JVM, unless they are detached.
 *
 * <p>A shutdown hook kills attached processes. If {@code setpriv} exists, the kernel also kills attached processes when
 * this JVM is killed. The kernel ties a process to the <em>thread</em> that started it, so a single long-lived thread
 * starts all processes.
 */
final class ChildProcessLauncher {
    private static final Set<ProcessHandle> ATTACHED = ConcurrentHashMap.newKeySet();
    private static final boolean DIES_WITH_PARENT = succeeds("setpriv", "--pdeathsig", "KILL", "true");
    private static final boolean OWN_SESSION = succeeds("setsid", "true");
    private static final ExecutorService STARTER = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "testbed-starter");
        thread.setDaemon(true);
        return thread;
    });

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(ChildProcessLauncher::killAttached, "testbed-killer"));
    }

    private ChildProcessLauncher() {}

    static Process start(ChildProcessSpec spec) {
        try {
            // join() cannot be interrupted, so the caller always gets the handle of a process that was started
            return CompletableFuture.supplyAsync(() -> startHere(spec), STARTER).join();
        } catch (CompletionException failed) {
            throw new TestbedException(
                    spec.name() + " could not be started: "
                            + Objects.requireNonNullElse(failed.getCause(), failed)
                                    .getMessage(),
                    failed);
        }
    }

    private static Process startHere(ChildProcessSpec spec) {
        List<String> command = new ArrayList<>();
        if (spec.detached() && OWN_SESSION) {
            command.add("setsid");
        } else if (!spec.detached() && DIES_WITH_PARENT) {
            command.addAll(List.of("setpriv", "--pdeathsig", "KILL"));
        }
        command.addAll(spec.command());
        try {
            Files.createDirectories(spec.log().toAbsolutePath().getParent());
            ProcessBuilder builder = new ProcessBuilder(command);
            // child processes use the Java installation of this JVM
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            builder.environment().putAll(spec.environment());
            builder.redirectErrorStream(true)
                    .redirectInput(Redirect.from(new File("/dev/null")))
                    .redirectOutput(Redirect.appendTo(spec.log().toFile()));
            Process process = builder.start();
            if (!spec.detached()) {
                ATTACHED.removeIf(earlier -> !earlier.isAlive());
                ATTACHED.add(process.toHandle());
            }
            return process;
        } catch (IOException failed) {
            throw new TestbedException(String.valueOf(failed.getMessage()), failed);
        }
    }

    private static void killAttached() {
        ATTACHED.forEach(ProcessHandle::destroyForcibly);
    }

    private static boolean succeeds(String... command) {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException absent) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
