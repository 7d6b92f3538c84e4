package io.qonnect.testbed.federation;

import io.qonnect.testbed.TestbedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The built checkout from which the product's processes are started.
 *
 * @param home root folder of the checkout
 */
public record Distribution(Path home) {
    /**
     * Finds the checkout by the system property {@code qonnect.home}, the variable {@code QONNECT_HOME}, or by
     * searching upwards from the working directory.
     */
    public static Distribution find() {
        String named = System.getProperty("qonnect.home", System.getenv("QONNECT_HOME"));
        if (named != null && !named.isBlank()) {
            return new Distribution(Path.of(named).toAbsolutePath());
        }
        for (Path folder = Path.of("").toAbsolutePath(); folder != null; folder = parent(folder)) {
            if (Files.exists(folder.resolve("routes/pom.xml"))) {
                return new Distribution(folder);
            }
        }
        throw new TestbedException(
                "The checkout was not found from the working directory upwards; set QONNECT_HOME to it.");
    }

    private static @Nullable Path parent(Path folder) {
        return folder.getParent();
    }

    /** Returns the command that starts a lead, the process that decides where components run. */
    public List<String> lead() {
        return launcher("lead");
    }

    public List<String> streams() {
        return launcher("streams");
    }

    public List<String> signals() {
        return launcher("signals");
    }

    public List<String> gateway() {
        return launcher("gateway");
    }

    public List<String> agent() {
        return launcher("agent");
    }

    /**
     * Returns the command that starts the watchdog. When a cluster's agent falls silent, the watchdog stops the
     * workloads that must never run in two clusters.
     */
    public List<String> watchdog() {
        return launcher("watchdog");
    }

    private List<String> launcher(String process) {
        return List.of(home.resolve("bin/qonnect-" + process).toString());
    }
}
