package io.qonnect.cli.command.inspect;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.SelectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.console.Spinner;
import io.qonnect.cli.page.AdviceFormatter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.analysis.advice.AdviceReport;
import io.qonnect.client.analysis.advice.Advisor;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.store.values.ValueHistory;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "advise",
        header = "Suggest changes that save money or reduce risk",
        aliases = "advice",
        description = {
            "Says which changes would save the most, and what the loss of one cluster would take down. The"
                    + " advice with the largest effect comes first, each with the command that applies it.",
            "The command tries the changes as `whatif` does, and changes nothing."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect advise",
            "  qonnect advise bookinfo --preview",
            "  qonnect advise -n shop -o json"
        })
public final class AdviseCommand extends BaseCommand {
    private static final Duration LONGEST_IN_GATEWAY = Duration.ofMinutes(1);

    @Parameters(index = "0", arity = "0..1", paramLabel = "APP", description = "Only the advice for this application.")
    @Nullable
    String name;

    @Mixin
    SelectionOptions selection = new SelectionOptions();

    @Option(names = "--preview", description = "Show the what-if answer of each piece of advice.")
    boolean preview;

    @Option(
            names = "--time-limit",
            paramLabel = "DURATION",
            defaultValue = "30s",
            description = "Try no further change after this time, and say which are left; default ${DEFAULT-VALUE}.")
    String timeLimit = "30s";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    SavingsReportCommand.Output output = SavingsReportCommand.Output.text;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        Duration limit = ArgumentParser.parseDuration("--time-limit", timeLimit);
        if (connection.isServed() && limit.compareTo(LONGEST_IN_GATEWAY) > 0) {
            throw RequestFailed.usage(
                    "--time-limit is at most " + DisplayFormatter.span(LONGEST_IN_GATEWAY)
                            + " in the gateway, where the dry runs of others wait meanwhile. Name a namespace or an application, or use a Kafka user.");
        }
        Predicate<AppKey> wanted =
                name != null ? selection.find(name, connection)::equals : selection.applications(connection);
        DryRunSnapshot state = DryRunSnapshot.of(connection.federation().viewForDryRun());
        state.requireUsable();
        boolean any = state.situation().wishes().values().stream()
                .anyMatch(wish -> !wish.deleted() && wanted.test(wish.application()));
        if (!any && name != null) {
            throw RequestFailed.notAccepted(ApplicationLookup.noApplication(name));
        }
        AdviceReport report = examine(state, wanted, limit);
        console()
                .raw(
                        switch (output) {
                            case text ->
                                AdviceFormatter.text(
                                        report.items(),
                                        preview,
                                        console().commands().connection());
                            case json -> DisplayFormatter.json(report);
                            case yaml -> DisplayFormatter.yaml(report);
                        });
        console()
                .message(
                        any
                                ? AdviceFormatter.summary(report)
                                : "There is no application to advise. To list them all, run `"
                                        + SuggestedCommandFormatter.programName() + " get apps`.");
        if (!report.notExamined().isEmpty()) {
            console().message("To examine more, raise --time-limit, or name a namespace or an application.");
        }
        return ExitCode.OK;
    }

    private AdviceReport examine(DryRunSnapshot state, Predicate<AppKey> wanted, Duration limit) {
        ValueHistory history = connection.federation().valueHistory(Instant.now());
        Spinner spinner = console().spinner("asking what-if questions");
        try {
            Instant now = Instant.now();
            Advisor advisor = new Advisor();
            advisor.plan(state, history, wanted, now);
            while (advisor.hasWork()
                    && !Thread.currentThread().isInterrupted()
                    && Duration.between(now, Instant.now()).compareTo(limit) < 0) {
                advisor.examineNext();
            }
            return advisor.report(wanted);
        } finally {
            spinner.close();
        }
    }
}
