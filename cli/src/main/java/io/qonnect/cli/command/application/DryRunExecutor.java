package io.qonnect.cli.command.application;

import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.page.DryRunFormatter;
import io.qonnect.client.dryrun.DryRunSnapshot;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.DryRunResult;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.QualifiedNames;

/** Reads the state that dry runs need, and prints their results. */
public final class DryRunExecutor {

    private DryRunExecutor() {}

    public static DryRunSnapshot state(ConnectionOptions connection) {
        return DryRunSnapshot.of(view(connection));
    }

    static FederationView view(ConnectionOptions connection) {
        return connection.federation().viewForDryRun();
    }

    static void show(Console console, PublishCommand.Output output, DryRunResult dryRun) {
        switch (output) {
            case json -> console.raw(DisplayFormatter.json(dryRun));
            case yaml -> console.raw(DisplayFormatter.yaml(dryRun));
            case name -> console.data(QualifiedNames.application(dryRun.application()));
            case text -> console.page(DryRunFormatter.text(dryRun));
        }
    }
}
