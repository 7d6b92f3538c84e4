package io.qonnect.testbed.images;

import io.qonnect.testbed.process.Folders;
import java.nio.file.Files;
import java.nio.file.Path;

/** The root folder of an image, to which programs of this machine are added. Targets are paths within the image. */
final class ImageRootFolder {
    private final Path root;
    private final CommandRunner command;

    ImageRootFolder(Path root, CommandRunner command) {
        this.root = root;
        this.command = command;
    }

    /** Adds a program with the libraries to which it is linked. */
    void addProgram(Path program, String target) {
        install(program.toString(), target);
        addLibrariesOf(program);
    }

    /** Adds the libraries and the loader of a program, apart from those that are in the image already. */
    void addLibrariesOf(Path program) {
        SharedLibraries.of(program).stream()
                .filter(library -> !library.file().startsWith(root))
                .forEach(this::addLibrary);
    }

    void addLibrary(SharedLibraries.Library library) {
        if (!Files.exists(inside(library.target().toString()))) {
            install(library.file().toString(), library.target().toString());
        }
    }

    /** Adds a folder at the path that it has on this machine. */
    void addFolder(Path folder) {
        Path parent = Folders.create(inside(folder.toString()).resolveSibling(""));
        command.run(root, "cp", "-a", folder.toString(), parent.toString());
    }

    void addScript(String target, String text) {
        Folders.create(inside(target).resolveSibling(""));
        Folders.write(inside(target), text);
        command.run(root, "chmod", "755", inside(target).toString());
    }

    /** Adds an empty folder to which every user may write. */
    void addWritableFolder(String target) {
        command.run(root, "install", "-d", "-m", "1777", inside(target).toString());
    }

    /** Adds a user, and a group with the same name and number. */
    void addUser(String name, int id, String home) {
        append("/etc/passwd", name + ":x:" + id + ":" + id + "::" + home + ":/bin/sh\n");
        append("/etc/group", name + ":x:" + id + ":\n");
    }

    private void append(String target, String line) {
        Folders.write(inside(target), Folders.read(inside(target)) + line);
    }

    private void install(String file, String target) {
        command.run(root, "install", "-D", file, inside(target).toString());
    }

    private Path inside(String target) {
        return root.resolve(target.substring(1));
    }
}
