package io.qonnect.testbed.images;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.tools.ExternalToolProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Consumer;

/** Keeps programs of other projects in the user's cache, and fetches the Go modules from which they are built. */
final class ToolCache {

    private final ExternalToolProvider tools = ExternalToolProvider.ofUser();
    private final Path cache = ExternalToolProvider.userCache().resolve("tools");

    /** Returns a runner that logs into a file of the cache. */
    CommandRunner runner(String log) {
        return new CommandRunner(cache.resolve(log));
    }

    /** Returns the folder of a Go module, given as {@code PATH@VERSION}. */
    Path module(String module) {
        String answer = CommandRunner.output(go(), "mod", "download", "-json", module);
        return Json.tryRead(answer.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                .filter(json -> json.has("Dir"))
                .map(json -> Path.of(json.path("Dir").asText()))
                .orElseThrow(() -> new TestbedException(
                        "Go cannot fetch " + module + "; `go mod download " + module + "` says why."));
    }

    String go() {
        return required("go", "fetches and builds Camel K, KEDA and Istio").toString();
    }

    Path required(String program, String purpose) {
        return tools.installed(program)
                .orElseThrow(() -> new TestbedException(program + " is not on the PATH; it " + purpose + "."));
    }

    /** Returns a program from the PATH, else from the cache, into which it is obtained once. */
    Path program(String name, String version, Consumer<Path> obtain) {
        return tools.installed(name)
                .orElseGet(() -> cached(name + "-" + version, obtain).resolve(name));
    }

    /** Returns a folder of the cache, and fills it if it is missing. A failed attempt leaves its partial work for the next attempt. */
    Path cached(String name, Consumer<Path> fill) {
        Path folder = cache.resolve(name);
        if (!Files.exists(folder)) {
            Path work = Folders.create(cache.resolve("." + name));
            fill.accept(work);
            try {
                Files.move(work, folder, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
        return folder;
    }
}
