package io.qonnect.cli.command.application;

import io.qonnect.cli.Console;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.client.dryrun.ServerDryRun;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.PublishWarnings;
import io.qonnect.kb.application.Application;
import io.qonnect.planner.connectivity.UnroutedCallDetector;

/** Prints what a version of an application would do, before it is published. */
final class ChangePreviewPrinter {
    private ChangePreviewPrinter() {}

    /** Prints where the components would be placed, and everything that would be replaced or removed. */
    static void show(
            ConnectionOptions connection, Console console, PublishCommand.Output output, Application application) {
        ServerDryRun.Result answer = DryRunExecutor.runDryRun(connection, application.key(), application.spec());
        DryRunExecutor.show(console, output, answer.outlook());
        answer.replacements().forEach(console::message);
        answer.unlinked().forEach(console::message);
        ServerDryRun.uncheckedKinds(application.spec()).ifPresent(console::message);
    }

    /**
     * Prints which objects would be deleted and which calls cannot be routed between clusters. Needs only the accepted
     * applications, and no dry run.
     */
    static void warn(Console console, Application application, FederationView view) {
        PublishWarnings.ofChange(application.key(), application.spec(), view.wishes())
                .forEach(console::message);
        UnroutedCallDetector.unlinked(application.key(), application.spec(), view.wishes())
                .forEach(console::message);
    }
}
