package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.OperationProgress;
import io.qonnect.client.view.PauseProgress;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import java.time.Duration;
import java.time.Instant;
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
    final AppKey order(OperatorOrder.Kind kind) {
        Duration limit = ArgumentParser.parseDuration("--timeout", timeout);
        ApplicationName typed = namespace.parse(name);
        FederationView decided = connection.view(ConnectionOptions.ViewTopic.Decisions);
        AppKey key = typed.toChange(decided).application();
        boolean paused = kind == OperatorOrder.Kind.Pause;
        Decision decision = decided.decisionState()
                .decision(key)
                .filter(found -> !found.deleted())
                .orElseThrow(() -> ApplicationName.notFound(decided, key));
        if ((decision.pause() != null) != paused) {
            connection.federation().sendOrder(new OperatorOrder(kind, key, decision.stamp(), Instant.now(), null));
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
