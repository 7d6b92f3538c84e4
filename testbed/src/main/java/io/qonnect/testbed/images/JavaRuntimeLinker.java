package io.qonnect.testbed.images;

import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds a small Java runtime to an image: the modules of this JVM's JDK, linked by {@code jlink}, and the system
 * libraries they need.
 */
final class JavaRuntimeLinker {
    /** Folder of the runtime in the image. */
    static final String HOME = "/opt/java";

    private static final String MODULES = "java.se,jdk.unsupported,jdk.crypto.cryptoki,jdk.management,"
            + "jdk.net,jdk.zipfs,jdk.security.auth,jdk.security.jgss,jdk.httpserver,jdk.jfr,jdk.localedata,jdk.charsets,"
            + "jdk.naming.dns";

    /** Libraries needed by native code in jars, such as RocksDB, but not by Java itself. */
    private static final List<String> FOR_JARS =
            List.of("libstdc++.so.6", "libgcc_s.so.1", "libm.so.6", "librt.so.1", "libpthread.so.0", "libdl.so.2");

    private JavaRuntimeLinker() {}

    /** Returns an error message with installation instructions if {@code jlink} is missing; otherwise empty. */
    static Optional<String> missing() {
        return Files.isExecutable(jlink())
                ? Optional.empty()
                : Optional.of("jlink is missing in " + home()
                        + "; images need a whole JDK (Debian 13: apt-get install openjdk-25-jdk-headless).");
    }

    private static Path home() {
        return Path.of(System.getProperty("java.home"));
    }

    private static Path jlink() {
        return home().resolve("bin/jlink");
    }

    /** Returns a version string that changes whenever the linked runtime would change. */
    static String version() {
        return MODULES
                + System.getProperty("java.vm.version")
                + System.getProperty("os.arch")
                + FOR_JARS.stream().map(SharedLibraries::named).toList()
                + CommandRunner.output("ldd", "--version").lines().findFirst().orElse("");
    }

    /** Links the runtime into the root folder of an image. */
    static void linkInto(Path root, CommandRunner command) {
        link(root, MODULES, command);
    }

    /** Links a runtime that can run Maven, with a class data sharing archive that shortens every start. */
    static void linkWithCompilerInto(Path root, CommandRunner command) {
        link(root, MODULES + ",jdk.compiler", command);
        command.run(root, root.resolve(HOME.substring(1)).resolve("bin/java").toString(), "-Xshare:dump");
    }

    private static void link(Path root, String modules, CommandRunner command) {
        Path target = root.resolve(HOME.substring(1));
        Folders.create(target.resolveSibling(""));
        command.run(
                root,
                jlink().toString(),
                "--add-modules",
                modules,
                "--strip-java-debug-attributes",
                "--no-header-files",
                "--no-man-pages",
                "--compress=zip-6",
                "--output",
                target.toString());
        ImageRootFolder image = new ImageRootFolder(root, command);
        image.addLibrariesOf(target.resolve("bin/java"));
        try (Stream<Path> files = Files.walk(target.resolve("lib"))) {
            files.filter(file -> file.toString().endsWith(".so")).forEach(image::addLibrariesOf);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        FOR_JARS.stream().map(SharedLibraries::named).forEach(image::addLibrary);
    }
}
