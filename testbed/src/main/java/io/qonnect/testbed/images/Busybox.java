package io.qonnect.testbed.images;

import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.stream.Stream;

/** A static busybox, which provides the shell and basic programs of an image. */
final class Busybox {
    private static final String MISSING =
            "A static busybox is missing, of which images are made (Debian: apt-get install busybox-static).";

    private final Path program;

    private Busybox(Path program) {
        this.program = program;
    }

    static Busybox find() {
        return installed().map(Busybox::new).orElseThrow(() -> new TestbedException(MISSING));
    }

    /** Finds a statically linked busybox. A dynamically linked one would not start in an image without libraries. */
    private static Optional<Path> installed() {
        return Stream.of("/bin/busybox", "/usr/bin/busybox")
                .map(Path::of)
                .filter(Files::isExecutable)
                .filter(file -> CommandRunner.output("ldd", file.toString()).isEmpty())
                .findFirst();
    }

    static Optional<String> missing() {
        return installed().isPresent() ? Optional.empty() : Optional.of(MISSING);
    }

    Path program() {
        return program;
    }

    /** Copies busybox into the root folder of an image, with the folders and files that programs expect. */
    void copyInto(Path root) {
        try {
            Path bin = Folders.create(root.resolve("bin"));
            Files.copy(program, bin.resolve("busybox"), StandardCopyOption.REPLACE_EXISTING);
            for (String name :
                    CommandRunner.output(program.toString(), "--list").split("\n", -1)) {
                if (!name.isBlank() && !name.equals("busybox")) {
                    Files.createSymbolicLink(bin.resolve(name), Path.of("busybox"));
                }
            }
            Files.setPosixFilePermissions(
                    Folders.create(root.resolve("tmp")), PosixFilePermissions.fromString("rwxrwxrwx"));
            Path etc = Folders.create(root.resolve("etc"));
            Files.writeString(
                    etc.resolve("passwd"), "root:x:0:0:root:/:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/sh\n");
            Files.writeString(etc.resolve("group"), "root:x:0:\nnobody:x:65534:\n");
            Files.writeString(etc.resolve("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files dns\n");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
