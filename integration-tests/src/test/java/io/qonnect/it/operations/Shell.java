package io.qonnect.it.operations;

import io.qonnect.client.changes.input.rendering.InstalledProgram;
import java.nio.file.Path;
import java.util.List;

/** Runs a line as a user who pastes it into a shell. */
public final class Shell {
    /** The command line of this build. */
    public static final String QONNECT =
            Path.of("../qonnect").toAbsolutePath().normalize().toString();

    private Shell() {}

    /** Returns the standard output of a line, which must succeed. Helm and kubectl reach only the cluster of the kubeconfig. */
    public static String run(Path kubeconfig, String line) {
        return new InstalledProgram("env", "")
                .run(
                        line,
                        List.of(
                                "KUBECONFIG=" + kubeconfig,
                                "QONNECT=" + QONNECT,
                                "QONNECT_SKIP_BUILD=1",
                                "bash",
                                "-euo",
                                "pipefail",
                                "-c",
                                line.replace("./qonnect ", "$QONNECT ")))
                .output();
    }
}
