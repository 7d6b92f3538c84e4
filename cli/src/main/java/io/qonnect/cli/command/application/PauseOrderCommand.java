package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.operation.PauseApplication;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.status.progress.PauseProgress;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments and steps that {@code pause} and {@code unpause} share. */
abstract class PauseOrderCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "APP", description = "The application: name or namespace/name.")
    String name = "";

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "30s",
            description = "Wait at most this long for the lead and the agents; default ${DEFAULT-VALUE}.")
    String timeout = "30s";

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    /**
     * Sends the order unless the application is in that state already, and returns the application once the order is in
     * effect.
     */
    final AppKey setPaused(boolean paused) {
        Duration limit = ArgumentParser.parseDuration("--timeout", timeout);
        ApplicationName typed = namespace.parse(name);
        ChangeContext context = connection.change();
        AppKey key = typed.toChange(context.view(ViewTopic.Decisions)).application();
        PauseApplication pause = new PauseApplication(key, paused);
        var plan = pause.prepare(context);
        if (!pause.isInEffect(context)) {
            pause.send(context, plan.change());
        }
        OperationProgress end =
                ProgressWaiter.until(connection, console(), limit, view -> PauseProgress.of(view, key, paused));
        if (end.outcome() == OperationProgress.Outcome.Refused) {
            throw RequestFailed.notAccepted(end.sentences());
        }
        end.sentences().forEach(console()::data);
        return key;
    }
}
