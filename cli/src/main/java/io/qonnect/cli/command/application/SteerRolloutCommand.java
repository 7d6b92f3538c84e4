package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.operation.SteerRollout;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code rollout} that send an order to the lead. */
abstract class SteerRolloutCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "APP", description = "The application: name or namespace/name.")
    String name = "";

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    int order(Function<AppKey, SteerRollout> operation, String effect) {
        ApplicationName typed = namespace.parse(name);
        ChangeContext context = connection.change();
        AppKey key = typed.toChange(context.view(ViewTopic.Decisions)).application();
        console().data(effect + ": " + operation.apply(key).run(context, console()::message));
        console().suggestNext("rollout status " + DisplayFormatter.app(key));
        return ExitCode.OK;
    }

    @Command(
            name = "skip",
            header = "Let a roll-out go on without a site",
            description =
                    "Takes a site out of the waves of a roll-out. Its failure does not count, and it gets the version when the roll-out is complete.",
            footer = {"", "Example:", "  qonnect rollout skip shops edge-cost"})
    static final class Skip extends SteerRolloutCommand {
        @Parameters(index = "1", paramLabel = "SITE", description = "The cluster.")
        String site = "";

        @Override
        public Integer call() {
            return order(key -> SteerRollout.skip(key, site), "The waves are to skip " + site);
        }
    }

    @Command(
            name = "promote",
            header = "End the waiting time of the present wave",
            description = {
                "Ends the waiting time (soak) of the present wave of a roll-out. The wave passes as soon as"
                        + " its copies are available."
            },
            footer = {"", "Example:", "  qonnect rollout promote shops"})
    static final class Promote extends SteerRolloutCommand {
        @Option(
                names = "--full",
                description = "Give the version to all copies at once. No failure rolls it back then.")
        boolean full;

        @Override
        public Integer call() {
            return order(
                    key -> SteerRollout.promote(key, full),
                    full ? "All copies are to get the version" : "The soak is to end");
        }
    }
}
