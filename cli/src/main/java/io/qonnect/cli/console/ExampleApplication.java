package io.qonnect.cli.console;

import io.qonnect.client.SuggestedCommandFormatter;
import java.nio.file.Path;

/** The example application that is shipped with QONNECT. */
public final class ExampleApplication {
    private ExampleApplication() {}

    /**
     * Returns the folder of the Bookinfo example, as a relative path if the working directory is QONNECT's own folder.
     */
    public static String bookinfo() {
        Path workingDirectory = Path.of("").toAbsolutePath();
        return bookinfo(Path.of(System.getProperty("qonnect.home", "")).toAbsolutePath(), workingDirectory);
    }

    static String bookinfo(Path home, Path workingDirectory) {
        Path folder = home.resolve("examples").resolve("bookinfo");
        return SuggestedCommandFormatter.shellQuote(
                (home.equals(workingDirectory) ? workingDirectory.relativize(folder) : folder).toString());
    }
}
