package io.qonnect.testbed.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.qonnect.testbed.process.Folders;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs programs in the root folder of an image, where neither this machine's libraries nor its loader's cache exist. */
@Tag("slow")
class ImageRootFolderTest {
    @TempDir
    Path folder;

    private Path root;
    private CommandRunner command;
    private ImageRootFolder image;

    @BeforeEach
    void createImage() {
        assumeTrue(
                CommandRunner.output("unshare", "--map-root-user", "--root=/", "echo", "allowed")
                        .contains("allowed"),
                "this user may not create user namespaces");
        root = Folders.create(folder.resolve("root"));
        command = new CommandRunner(folder.resolve("log"));
        image = new ImageRootFolder(root, command);
    }

    @ParameterizedTest
    @CsvSource({"lib, $ORIGIN/lib", "my libraries, FOLDER/my libraries", "lib, FOLDER/lib"})
    void aProgramFindsALibraryFromAFolderOfItsOwn(String libraries, String searchPath) {
        Folders.create(folder.resolve(libraries));
        Folders.write(folder.resolve("greet.c"), "#include <stdio.h>\nvoid greet(void) { puts(\"hello\"); }\n");
        Folders.write(folder.resolve("main.c"), "void greet(void);\nint main(void) { greet(); }\n");
        command.run(folder, "gcc", "-shared", "-fPIC", "-o", libraries + "/libgreet.so", "greet.c");
        String runPath = "-Wl,-rpath," + searchPath.replace("FOLDER", folder.toString());
        command.run(folder, "gcc", "-o", "greet", "main.c", "-L" + libraries, "-lgreet", runPath);

        image.addProgram(folder.resolve("greet"), "/bin/greet");

        assertThat(runInImage("/bin/greet", "")).contains("hello");
    }

    /** PostgreSQL needs the C++ library, which a compiler that was installed apart from the system can replace. */
    @Test
    void postgresStarts() {
        assumeTrue(DataImages.missing().isEmpty(), "PostgreSQL is not installed");

        image.addProgram(DataImages.POSTGRES_HOME.resolve("bin/postgres"), "/bin/postgres");

        assertThat(runInImage("/bin/postgres", "--version")).contains("(PostgreSQL) 15");
    }

    @Test
    void theLoaderFindsTheCppLibraryForNativeCodeInJars() {
        JavaRuntimeLinker.linkInto(root, command);
        Folders.write(folder.resolve("main.c"), "#include <stdio.h>\nint main(void) { puts(\"loaded\"); }\n");
        command.run(folder, "gcc", "-o", "root/native", "main.c", "-Wl,--no-as-needed", "-l:libstdc++.so.6");

        assertThat(runInImage("/native", "")).contains("loaded");
    }

    private String runInImage(String program, String argument) {
        command.run(folder, "unshare", "--map-root-user", "--root=" + root, program, argument);
        return Folders.read(folder.resolve("log"));
    }
}
