package io.qonnect.testbed.images;

import io.qonnect.testbed.TestbedException;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    private static final Pattern IN_LDD = Pattern.compile("(/\\S+\\.so\\S*) \\(0x");
    private static final Pattern IN_CACHE = Pattern.compile("\\s(\\S+) \\(libc6,[^)]*\\) => (\\S+)");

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
        try {
            for (Path library : libraries(target)) {
                copy(library, root);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns the system libraries that the runtime and native code in jars are linked to. */
    private static Set<Path> libraries(Path runtime) throws IOException {
        Set<Path> found = new TreeSet<>();
        List<Path> linked = new ArrayList<>(List.of(runtime.resolve("bin/java")));
        try (Stream<Path> files = Files.walk(runtime.resolve("lib"))) {
            files.filter(file -> file.toString().endsWith(".so")).forEach(linked::add);
        }
        for (Path file : linked) {
            Matcher line = IN_LDD.matcher(CommandRunner.output("ldd", file.toString()));
            while (line.find()) {
                found.add(Path.of(line.group(1)));
            }
        }
        found.removeIf(library -> library.startsWith(runtime));
        Matcher known = IN_CACHE.matcher(CommandRunner.output("/sbin/ldconfig", "-p"));
        Set<String> wanted = new TreeSet<>(FOR_JARS);
        while (known.find()) {
            if (wanted.remove(known.group(1))) {
                found.add(Path.of(known.group(2)));
            }
        }
        if (!wanted.isEmpty()) {
            throw new TestbedException("libraries that images need are missing: " + String.join(", ", wanted));
        }
        return found;
    }

    /** Copies a library to the same path in the image, where the loader expects it. Symbolic links are resolved. */
    private static void copy(Path library, Path root) throws IOException {
        Path target = root.resolve(library.toString().substring(1));
        Folders.create(target.resolveSibling(""));
        if (!Files.exists(target)) {
            Files.copy(library.toRealPath(), target);
        }
    }
}
