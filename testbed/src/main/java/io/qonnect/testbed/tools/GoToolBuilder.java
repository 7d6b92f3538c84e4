package io.qonnect.testbed.tools;

import io.qonnect.testbed.ProgressListener;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.LogTail;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** Builds the programs of a Go module into the cache. A lock lets only one JVM and thread build at a time. */
final class GoToolBuilder {
    /** Lock against other threads of this JVM, since a file lock is held by the whole JVM. */
    private static final Object IN_THIS_JVM = new Object();

    /** Skips debug information that the linker would drop, which saves a tenth of the build time. */
    private static final String WITHOUT_DEBUGGER = "-gcflags=all=-dwarf=false";

    private static final int LAST_LINES = 5;

    private static final String ETCD_INSTEAD =
            " Or install etcd 3.4 or later: apt-get install etcd-server (Debian, Ubuntu), dnf install etcd (Fedora),"
                    + " brew install etcd (macOS).";

    private final GoTool tool;
    private final Path cache;
    private final SearchPath path;

    GoToolBuilder(GoTool tool, Path cache, SearchPath path) {
        this.tool = tool;
        this.cache = cache;
        this.path = path;
    }

    static String noGo(GoTool tool) {
        return "Go is needed once to build " + tool.name() + " " + tool.version()
                + " into the cache, and it is not on the PATH: install Go 1.27 or later (https://go.dev/dl) and try again."
                + (tool.equals(GoTool.ETCD) ? ETCD_INSTEAD : "");
    }

    /** Builds the programs, unless another process built them while this process waited for the lock. */
    void run(ProgressListener progress, BooleanSupplier isThere) {
        Path go = path.find("go").orElseThrow(() -> new ToolsUnavailableException(noGo(tool)));
        synchronized (IN_THIS_JVM) {
            Folders.create(cache);
            try (FileChannel channel = FileChannel.open(
                            cache.resolve("." + tool.folder() + ".lock"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
                    FileLock lock = channel.lock()) {
                if (lock.isValid() && !isThere.getAsBoolean()) {
                    build(go, progress);
                }
            } catch (IOException failed) {
                throw new ToolsUnavailableException(
                        tool.name() + " could not be built in " + cache + ": " + failed.getMessage(), failed);
            }
        }
    }

    private void build(Path go, ProgressListener progress) throws IOException {
        Path work = Files.createTempDirectory(cache, "." + tool.folder() + "-build-");
        try {
            for (String file : tool.files()) {
                copy(file, work);
            }
            Path target = Folders.create(cache.resolve(tool.folder()));
            for (Map.Entry<String, String> program : tool.packages().entrySet()) {
                long start = System.nanoTime();
                progress.step("building " + program.getKey() + " " + tool.version() + " with Go (once; minutes)");
                Path built = compile(go, work, program.getKey(), program.getValue());
                Files.move(built, target.resolve(program.getKey()), StandardCopyOption.ATOMIC_MOVE);
                progress.step(
                        "built " + program.getKey() + " in " + (System.nanoTime() - start) / 1_000_000_000 + " s");
            }
        } finally {
            Folders.delete(work);
        }
    }

    private Path compile(Path go, Path work, String program, String goPackage) throws IOException {
        Path out = work.resolve("bin-" + program);
        Path log = cache.resolve(tool.folder() + "-build.log");
        ProcessBuilder builder = new ProcessBuilder(
                        go.toString(),
                        "build",
                        "-mod=readonly",
                        "-trimpath",
                        WITHOUT_DEBUGGER,
                        "-ldflags",
                        tool.linkFlags(),
                        "-o",
                        out.toString(),
                        goPackage)
                .directory(work.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Redirect.appendTo(log.toFile()));
        if (tool.isOwn()) {
            builder.environment().put("CGO_ENABLED", "0");
        }
        Process process = builder.start();
        try {
            if (process.waitFor() != 0) {
                throw new ToolsUnavailableException(
                        program + " " + tool.version() + " could not be built with " + go + "; read "
                                + log + ", which ends with: "
                                + LogTail.of(log, LAST_LINES).strip());
            }
        } catch (InterruptedException interrupted) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new ToolsUnavailableException("the build of " + program + " was interrupted", interrupted);
        }
        return out;
    }

    private void copy(String file, Path work) throws IOException {
        String resource = tool.module() + "/" + file;
        try (InputStream in = Objects.requireNonNull(GoToolBuilder.class.getResourceAsStream(resource), resource)) {
            Files.copy(in, work.resolve(file));
        }
    }
}
