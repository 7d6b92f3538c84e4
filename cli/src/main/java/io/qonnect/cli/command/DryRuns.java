package io.qonnect.cli.command;

import io.qonnect.cli.Console;
import io.qonnect.cli.page.DryRunPage;
import io.qonnect.client.dryrun.FederationState;
import io.qonnect.client.dryrun.ServerDryRun;
import io.qonnect.client.kafka.Follower;
import io.qonnect.client.text.Texts;
import io.qonnect.client.view.DryRunResult;
import io.qonnect.client.view.Names;
import io.qonnect.client.view.View;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;

/** Runs dry runs against a federation, and prints their results. */
final class DryRuns {

    private DryRuns() {}

    static ServerDryRun.Answer ask(Connection connection, AppKey application, ApplicationSpec wanted) {
        return new ServerDryRun(state(connection)).ask(application, wanted);
    }

    static FederationState state(Connection connection) {
        View view = new View();
        try (Follower follower = new Follower(connection.kafka(), FederationState::reads, view::accept)) {
            connection.toEnd(follower);
        }
        return FederationState.of(view);
    }

    static void show(Console console, PublishCommand.Output output, DryRunResult outlook) {
        switch (output) {
            case json -> console.raw(Texts.json(outlook));
            case yaml -> console.raw(Texts.yaml(outlook));
            case name -> console.data(Names.application(outlook.application()));
            case text -> console.raw(DryRunPage.text(outlook));
        }
    }
}
