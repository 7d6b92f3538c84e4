package io.qonnect.testbed.images;

import io.qonnect.testbed.TestbedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Finds the shared libraries of this machine, and gives each its path in an image. An image has no cache for its loader, and its
 * programs leave their own folders. So each library goes into the folder of the C library, which the loader always searches.
 */
final class SharedLibraries {
    private static final Pattern IN_LDD = Pattern.compile("(?m)^\\t(?:(\\S+) => )?(/.+) \\(0x");
    private static final Pattern IN_CACHE = Pattern.compile("(?m)^\\t(\\S+) \\(libc6,[^)]*\\) => (.+)$");

    private SharedLibraries() {}

    /**
     * A library to copy.
     *
     * @param file its path on this machine
     * @param target its path in the image
     */
    record Library(Path file, Path target) {}

    /** Returns the libraries of a program, and its loader, which keeps its absolute path. A static program has none. */
    static List<Library> of(Path program) {
        Path folder = searchedFolder();
        return IN_LDD.matcher(CommandRunner.output("ldd", program.toString()))
                .results()
                .map(line -> new Library(
                        Path.of(line.group(2)),
                        folder.resolve(Objects.requireNonNullElse(line.group(1), line.group(2)))))
                .toList();
    }

    /** Returns the library that this machine's loader takes for a name such as {@code libm.so.6}. */
    static Library named(String name) {
        return new Library(
                find(name, IN_CACHE, "/sbin/ldconfig", "-p"), searchedFolder().resolve(name));
    }

    /** Returns the folder of the shell's C library. The loader's cache may also list those of other architectures. */
    private static Path searchedFolder() {
        return find("libc.so.6", IN_LDD, "ldd", "/bin/sh").resolveSibling("");
    }

    private static Path find(String name, Pattern entry, String... command) {
        return entry.matcher(CommandRunner.output(command))
                .results()
                .filter(line -> name.equals(line.group(1)))
                .map(line -> Path.of(line.group(2)))
                .findFirst()
                .orElseThrow(() -> new TestbedException(
                        "Images need the library %s, which \"%s\" does not list. Install the package that has it."
                                .formatted(name, String.join(" ", command))));
    }
}
