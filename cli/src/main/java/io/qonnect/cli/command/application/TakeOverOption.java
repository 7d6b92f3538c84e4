package io.qonnect.cli.command.application;

import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.TenantLimitPredictor;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.change.ApplicationOwnershipCheck;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.ChangeHeaders;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * The option {@code --take-over}, which lets a command change an application that is owned by an Application resource
 * in a Kubernetes cluster.
 */
final class TakeOverOption {
    @Option(
            names = "--take-over",
            description = "Go on although an Application resource owns the application, and end that ownership.")
    private boolean wanted;

    /**
     * Returns the record headers for a change, which name its author and whether the change takes the application over.
     */
    ChangeHeaders headers() {
        return ChangeHeaders.by(ConnectionOptions.author()).takingOver(wanted);
    }

    /**
     * Fails if an Application resource in Kubernetes manages the application and {@code --take-over} was not given.
     *
     * @param view contains the accepted application versions
     */
    void check(FederationView view, AppKey key) {
        Optional.ofNullable(view.wishes().get(key))
                .flatMap(wish -> ApplicationOwnershipCheck.conflict(wish, headers()))
                .ifPresent(problem -> {
                    throw RequestFailed.notAccepted(
                            "The command " + problem.found() + ". " + problem.fix() + ". Nothing was changed.");
                });
    }

    /**
     * Fails if the application exceeds its namespace's limits, or if an Application resource manages it and
     * {@code --take-over} was not given.
     */
    void check(FederationView view, Application application) {
        check(view, application.key());
        TenantLimitPredictor.requireWithinLimits(view, application);
    }
}
