package io.qonnect.testbed.command.federation;

import io.qonnect.client.RequestFailed;
import io.qonnect.testbed.process.Folders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records in a federation's folder which example its data belongs to, so that no other world is started on that data. */
final class ExampleMark {
    private static final String FILE = "example";

    private ExampleMark() {}

    /** Returns the example whose data the folder has; empty = it has none, or that of a plain federation. */
    static Optional<String> read(Path folder) {
        Path file = folder.resolve(FILE);
        return Files.exists(file) ? Optional.of(Folders.read(file)) : Optional.empty();
    }

    static void write(Path folder, String example) {
        Folders.write(folder.resolve(FILE), example);
    }

    /**
     * Fails if the folder has the data of a federation that ran with another example, or without one.
     *
     * @param wanted null = a plain federation
     */
    static void rejectOtherData(Path folder, @Nullable String wanted) {
        Optional<String> earlier = read(folder);
        if (UnfinishedStart.isMarked(folder) || earlier.equals(Optional.ofNullable(wanted))) {
            return;
        }
        String name = String.valueOf(folder.getFileName());
        String removal = Files.exists(folder.resolve("context.json"))
                ? "with `" + RunningFederationOptions.downCommand(name) + "`"
                : "by removing " + folder;
        throw RequestFailed.usage("The federation \"" + name + "\" has the data of an earlier run "
                + earlier.map(example -> "with --example " + example).orElse("without --example")
                + ". Start it in the same way to go on, delete the data " + removal + ", or choose another --context.");
    }
}
