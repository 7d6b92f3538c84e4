package io.qonnect.cli.command.application;

import io.qonnect.cli.Console;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.page.DryRunFormatter;
import io.qonnect.client.dryrun.DryRunSnapshot;
import io.qonnect.client.dryrun.ServerDryRun;
import io.qonnect.client.kafka.TopicFollower;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.DryRunResult;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.QualifiedNames;
import io.qonnect.client.view.TenantLimitPredictor;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.Topics;

/** Runs dry runs against a federation, and prints their results. */
public final class DryRunExecutor {

    private DryRunExecutor() {}

    static ServerDryRun.Result runDryRun(ConnectionOptions connection, AppKey application, ApplicationSpec wanted) {
        return runDryRun(view(connection), new Application(application, wanted));
    }

    static ServerDryRun.Result runDryRun(FederationView view, Application wanted) {
        TenantLimitPredictor.requireWithinLimits(view, wanted);
        ApplicationSpec confined = TenantLimitPredictor.accepted(view, wanted).spec();
        return new ServerDryRun(DryRunSnapshot.of(view)).run(wanted.key(), confined);
    }

    public static DryRunSnapshot state(ConnectionOptions connection) {
        return DryRunSnapshot.of(view(connection));
    }

    private static FederationView view(ConnectionOptions connection) {
        FederationView view = new FederationView();
        try (TopicFollower follower = new TopicFollower(
                connection.kafka(),
                topic -> DryRunSnapshot.reads(topic) || topic.equals(Topics.TENANTS),
                view::accept)) {
            connection.readToEnd(follower);
        }
        return view;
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
