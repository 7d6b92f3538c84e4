package io.qonnect.testbed.images;

import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds images from a Dockerfile with {@code buildah}, which needs neither a container engine nor a registry. Uses its
 * own storage.
 */
final class Buildah {
    private static final String PROGRAM = "buildah";

    private final Path storage;
    private final CommandRunner command;

    Buildah(Path storage, CommandRunner command) {
        this.storage = Folders.create(storage);
        this.command = command;
    }

    static Optional<String> missing() {
        return CommandRunner.output(PROGRAM, "--version").isEmpty()
                ? Optional.of("buildah is missing, which makes the images (Debian: apt-get install buildah).")
                : Optional.empty();
    }

    /**
     * Builds one target of a Dockerfile, based on an image from an archive, and writes the result as an archive.
     *
     * @param baseArgument the build argument that names the base image, as {@code ARGUMENT=IMAGE}
     */
    void build(Path context, String target, String baseArgument, Path baseArchive, String image, Path archive) {
        Path whole = archive.resolveSibling(archive.getFileName() + ".whole");
        try {
            Files.deleteIfExists(whole);
            run(context, "pull", "--quiet", "docker-archive:" + baseArchive);
            run(
                    context,
                    "build",
                    "--isolation",
                    "chroot",
                    "--format",
                    "docker",
                    "--pull-never",
                    "--build-arg",
                    baseArgument,
                    "--target",
                    target,
                    "--tag",
                    image,
                    ".");
            run(context, "push", "--quiet", image, "docker-archive:" + whole + ":" + image);
            Files.move(whole, archive);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } finally {
            run(context, "rmi", "--all", "--force");
        }
    }

    /** Pushes the image of an archive to a registry that speaks plain HTTP. */
    void push(Path archive, String image, String name) {
        try {
            run(storage, "pull", "--quiet", "docker-archive:" + archive);
            run(storage, "push", "--quiet", "--tls-verify=false", image, "docker://" + name);
        } finally {
            run(storage, "rmi", "--all", "--force");
        }
    }

    private void run(Path folder, String... arguments) {
        List<String> line = new ArrayList<>(List.of(
                PROGRAM,
                "--root",
                storage.resolve("root").toString(),
                "--runroot",
                storage.resolve("run").toString()));
        line.addAll(List.of(arguments));
        command.run(folder, Map.of("BUILDAH_ISOLATION", "chroot"), line);
    }
}
