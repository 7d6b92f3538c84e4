package io.qonnect.cli.command;

import io.qonnect.cli.Console;
import io.qonnect.client.dryrun.ServerDryRun;
import io.qonnect.client.view.View;
import io.qonnect.client.view.WishRemarks;
import io.qonnect.kb.application.Application;
import io.qonnect.planner.connectivity.CallRemarks;

/** Prints what a version of an application would do, before it is published. */
final class ChangePreview {
    private ChangePreview() {}

    /** Prints where the components would go, and all that would be replaced or ended. */
    static void show(Connection connection, Console console, PublishCommand.Output output, Application application) {
        ServerDryRun.Answer answer = DryRuns.ask(connection, application.key(), application.spec());
        DryRuns.show(console, output, answer.outlook());
        answer.replacements().forEach(console::say);
        answer.unlinked().forEach(console::say);
        ServerDryRun.unknown(application.spec()).ifPresent(console::say);
    }

    /** Prints what would be deleted and what cannot be linked, from the accepted wishes alone. */
    static void warn(Console console, Application application, View view) {
        WishRemarks.ofChange(application.key(), application.spec(), view.wishes())
                .forEach(console::say);
        CallRemarks.unlinked(application.key(), application.spec(), view.wishes())
                .forEach(console::say);
    }
}
