package io.qonnect.testbed.federation;

import io.qonnect.testbed.TestbedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The control group that contains all processes of a federation. Supports cgroup v1 and v2.
 *
 * @param name path below the root of the control groups
 */
record ControlGroup(String name) {
    private static final Path TOP = Path.of("/sys/fs/cgroup");

    private static final Map<Path, String> MEMORY_WITHOUT_FILES =
            Map.of(Path.of("memory", "%s", "memory.stat"), "total_rss ", Path.of("%s", "memory.stat"), "anon ");

    /**
     * Returns the first entry whose cgroup file exists, with its key resolved to an absolute path.
     *
     * @param files alternatives for cgroup v1 and v2; in each key, {@code %s} stands for the name of this group
     */
    private Optional<Map.Entry<Path, String>> file(Map<Path, String> files) {
        return files.entrySet().stream()
                .map(file -> Map.entry(TOP.resolve(file.getKey().toString().replace("%s", name)), file.getValue()))
                .filter(file -> Files.exists(file.getKey()))
                .findFirst();
    }

    /** Returns the memory in use, in bytes, without the page cache. */
    long memory() {
        Map.Entry<Path, String> file =
                file(MEMORY_WITHOUT_FILES).orElseThrow(() -> new TestbedException("there is no control group " + name));
        try (Stream<String> lines = Files.lines(file.getKey())) {
            return lines.filter(line -> line.startsWith(file.getValue()))
                    .mapToLong(line ->
                            Long.parseLong(line.substring(file.getValue().length())))
                    .sum();
        } catch (IOException failed) {
            throw new TestbedException(file.getKey() + " cannot be read", failed);
        }
    }
}
