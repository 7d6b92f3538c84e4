package io.qonnect.testbed.images;

import io.qonnect.kb.record.Json;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes a folder as the only layer of one or more images, in the format of {@code docker save}. The output is
 * reproducible.
 */
final class ImageArchive {
    private static final String CREATED = "2000-01-01T00:00:00Z";

    private final CommandRunner command;

    ImageArchive(CommandRunner command) {
        this.command = command;
    }

    /**
     * An image in the archive.
     *
     * @param names full names with registry and tag
     * @param config container configuration: {@code Entrypoint}, {@code Cmd}, {@code Env}
     */
    record Image(List<String> names, Map<String, Object> config) {}

    /** Writes the archive atomically. */
    void write(Path folder, List<Image> images, Path archive) {
        Path work = Folders.create(archive.resolveSibling(archive.getFileName() + ".new"));
        try {
            Path layer = work.resolve("layer");
            tar(folder, layer, List.of("."));
            String digest = new CacheKeyDigest().content(layer).hex();
            Files.move(layer, work.resolve(digest + ".tar"));
            List<Map<String, Object>> manifest = new ArrayList<>();
            for (Image image : images) {
                byte[] config = Json.bytes(config(image, digest));
                Path file = Files.write(work.resolve("config"), config);
                String name = new CacheKeyDigest().content(file).hex() + ".json";
                Files.move(file, work.resolve(name), StandardCopyOption.REPLACE_EXISTING);
                manifest.add(new TreeMap<>(
                        Map.of("Config", name, "RepoTags", image.names(), "Layers", List.of(digest + ".tar"))));
            }
            Files.write(work.resolve("manifest.json"), Json.bytes(manifest));
            Path whole = archive.resolveSibling(archive.getFileName() + ".whole");
            tar(work, whole, names(work));
            Files.move(whole, archive, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } finally {
            Folders.delete(work);
        }
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private void tar(Path folder, Path archive, List<String> files) {
        List<String> line = new ArrayList<>(List.of(
                "tar",
                "--sort=name",
                "--mtime=@0",
                "--owner=0",
                "--group=0",
                "--numeric-owner",
                "-cf",
                archive.toString()));
        line.addAll(files);
        command.run(folder, Map.of(), line);
    }

    private static Map<String, Object> config(Image image, String layer) {
        return new TreeMap<>(Map.of(
                "architecture",
                architecture(),
                "os",
                "linux",
                "created",
                CREATED,
                "config",
                image.config(),
                "rootfs",
                new TreeMap<>(Map.of("type", "layers", "diff_ids", List.of("sha256:" + layer))),
                "history",
                List.of(Map.of("created", CREATED))));
    }

    /** Returns the architecture of this machine as container images name it. */
    private static String architecture() {
        String name = System.getProperty("os.arch").toLowerCase(Locale.ROOT);
        return switch (name) {
            case "x86_64" -> "amd64";
            case "aarch64" -> "arm64";
            default -> name;
        };
    }
}
