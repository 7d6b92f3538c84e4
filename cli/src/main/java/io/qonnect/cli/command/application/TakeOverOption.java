package io.qonnect.cli.command.application;

import io.qonnect.kb.record.ChangeHeaders;
import picocli.CommandLine.Option;

/**
 * The option {@code --take-over}, which lets a command change an application that is owned by an Application resource
 * in a Kubernetes cluster.
 */
final class TakeOverOption {
    @Option(
            names = "--take-over",
            description =
                    "Go on although a resource in a hub is the owner, and end that ownership. With adopt, also take objects from such an application, or take back objects that were handed over.")
    private boolean wanted;

    ChangeHeaders headers() {
        return ChangeHeaders.NONE.takingOver(wanted);
    }
}
