package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.command.options.ProgressWaiter;
import io.qonnect.cli.command.options.RefusedVersionReader;
import io.qonnect.cli.command.options.WaitLimit;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.status.progress.DataMoveActivity;
import io.qonnect.client.status.progress.OperationProgress;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.RefusedVersion;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rollout",
        header = "Follow or steer the roll-out of a version",
        description = "Follows, steers, lists and undoes the versions of an application, in kubectl's words.",
        subcommands = {
            RolloutCommand.Status.class,
            RolloutCommand.History.class,
            RolloutCommand.Undo.class,
            SteerRolloutCommand.Skip.class,
            SteerRolloutCommand.Promote.class
        },
        footer = {"", "Example:", "  qonnect rollout status bookinfo"})
public final class RolloutCommand extends BaseCommand {
    @Override
    public Integer call() {
        spec.commandLine().usage(console().err());
        return ExitCode.USAGE;
    }

    /** Returns the generation that was given as an argument or as kubectl's option, in which 0 means none. */
    private static @Nullable Long generation(@Nullable Long argument, long revision) {
        if (argument != null && revision != 0) {
            throw RequestFailed.usage("Give the generation once.");
        }
        return revision == 0 ? argument : Long.valueOf(revision);
    }

    @Command(
            name = "status",
            header = "Wait until the newest version serves",
            description =
                    "Waits until the newest version of an application serves. Exit code 4: it does not serve yet.",
            footer = {"", "Example:", "  qonnect rollout status app/bookinfo --timeout 5m"})
    static final class Status extends BaseCommand {
        private static final String DEFAULT_TIMEOUT = "10m";

        @Parameters(index = "0", paramLabel = "APP", description = "The application: name or namespace/name.")
        String name = "";

        @Mixin
        NamespaceOption namespace = new NamespaceOption();

        @Option(
                names = {"-w", "--watch"},
                arity = "0..1",
                defaultValue = "true",
                fallbackValue = "true",
                paramLabel = "true|false",
                description = "With false, say how far it is, and do not wait.")
        boolean watch = true;

        @Option(
                names = "--timeout",
                paramLabel = "TIME",
                description = "Wait at most this long; default " + DEFAULT_TIMEOUT
                        + ", counted from the end of any move with data.")
        @Nullable
        String timeout;

        @Mixin
        ConnectionOptions connection = new ConnectionOptions();

        @Override
        public Integer call() {
            ApplicationName typed = namespace.parse(name);
            WaitLimit limit = WaitLimit.of(
                    timeout,
                    DEFAULT_TIMEOUT,
                    now -> DataMoveActivity.ofApplication(now, typed.toRead(now).application()));
            ChangeContext context = connection.change();
            FederationView view =
                    context.view(ViewTopic.Applications, ViewTopic.Decisions, ViewTopic.Profiles, ViewTopic.Reports);
            AppKey key = typed.toRead(view).application();
            // a version that was published a moment ago may still wait for Intake
            Wish newest = context.newest(key);
            RefusedVersionReader.readEventsIfNeeded(connection, view);
            requireNotRefused(view, newest);
            Function<FederationView, OperationProgress> progress =
                    now -> OperationProgress.ofSpec(now, key, newest.generation(), newest.hash());
            OperationProgress end = progress.apply(view);
            if (watch && end.outcome() == OperationProgress.Outcome.Waiting) {
                end = ProgressWaiter.until(connection, console(), limit, List.of(), progress);
            }
            if (end.outcome() == OperationProgress.Outcome.Refused) {
                throw RequestFailed.refused(end.sentences());
            }
            end.sentences().forEach(console()::data);
            if (end.outcome() == OperationProgress.Outcome.Done) {
                console().data(DisplayFormatter.app(key) + " is rolled out.");
            }
            console().suggestNext("describe app " + DisplayFormatter.app(key));
            return ProgressWaiter.exitCode(end.outcome());
        }
    }

    @Command(
            name = "history",
            header = "List the versions of an application",
            description = {"Lists the last ten versions of an application, as `history` does."},
            footer = {"", "Example:", "  qonnect rollout history app/bookinfo --revision 12"})
    static final class History extends HistoryCommand {
        @Option(names = "--revision", paramLabel = "GENERATION", description = "Print the document of this version.")
        long revision;

        @Override
        public Integer call() {
            generation = generation(generation, revision);
            return super.call();
        }
    }

    @Command(
            name = "undo",
            header = "Go back to an earlier version",
            description = {"Publishes an earlier version of an application again, as `rollback` does."},
            footer = {"", "Example:", "  qonnect rollout undo app/bookinfo --to-revision 12 --dry-run=server"})
    static final class Undo extends RollbackCommand {
        @Option(
                names = "--to-revision",
                paramLabel = "GENERATION",
                description = "The version to go back to; 0 = the previous one.")
        long revision;

        @Override
        public Integer call() {
            generation = generation(generation, revision);
            return super.call();
        }
    }

    /** Fails if a change after the newest version was refused, so that a pipeline does not take the version before for its own. */
    static void requireNotRefused(FederationView view, Wish newest) {
        AppKey key = newest.application();
        RefusedVersion refused = view.refusedVersion(key).orElse(null);
        if (refused != null && newest.equals(view.wishes().get(key))) {
            throw RequestFailed.refused(List.of(
                    DisplayFormatter.app(key) + ": " + refused.summary() + "; generation " + newest.generation()
                            + " stays in force.",
                    refused.firstProblem()));
        }
    }
}
