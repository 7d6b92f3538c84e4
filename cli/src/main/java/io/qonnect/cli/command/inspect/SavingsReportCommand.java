package io.qonnect.cli.command.inspect;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.SelectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.SavingsReportFormatter;
import io.qonnect.cli.page.SavingsTeamFormatter;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.store.usage.Savings;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "report",
        header = "Estimate the money, energy and carbon used and saved",
        description = {
            "Estimates the money, energy and carbon that applications used and saved.",
            "The baselines are the cluster in which each component was first placed, and the best fixed cluster in hindsight. The last 35 days are kept."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect report",
            "  qonnect report bookinfo --since 7d",
            "  qonnect report --by-month",
            "  qonnect report -n shop -o json"
        })
public final class SavingsReportCommand extends BaseCommand {
    enum Output {
        text,
        json,
        yaml
    }

    @Parameters(index = "0", arity = "0..1", paramLabel = "APP", description = "Only this application, with its moves.")
    @Nullable
    String name;

    @Mixin
    SelectionOptions selection = new SelectionOptions();

    @Option(
            names = "--since",
            paramLabel = "DURATION",
            description =
                    "How far to look back; default 24h, and 35d with --by-month. Without it, monthly figures come from up to 30 days.")
    @Nullable
    String period;

    @Option(names = "--by-month", description = "Show what each namespace saved in each calendar month.")
    boolean byMonth;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Output output = Output.text;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        String since = Objects.requireNonNullElse(period, byMonth ? "35d" : "24h");
        Duration duration = ArgumentParser.parseDuration("--since", since);
        AppKey named = name == null ? null : selection.find(name, connection);
        Predicate<AppKey> wanted = named == null ? selection.applications(connection) : named::equals;
        Savings savings = connection
                .federation()
                .savings(Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(duration), wanted);
        if (period == null && !byMonth) {
            savings = savings.withRatesOf(connection.federation().lastMonth(Instant.now(), wanted));
        }
        if (savings.applications().isEmpty()) {
            String scopeSuffix = named != null ? " of " + named : selection.describe();
            console()
                    .message("The history has nothing" + scopeSuffix + " for the last " + since
                            + ". Totals are written every five minutes.");
            console().suggestNext("get apps");
        }
        console()
                .raw(
                        switch (output) {
                            case text ->
                                savings.applications().isEmpty()
                                        ? ""
                                        : byMonth
                                                ? SavingsTeamFormatter.byMonth(
                                                        savings, console().width())
                                                : SavingsReportFormatter.text(
                                                        savings,
                                                        name != null,
                                                        console().width());
                            case json -> DisplayFormatter.json(savings);
                            case yaml -> DisplayFormatter.yaml(savings);
                        });
        if (output == Output.text && !byMonth) {
            console()
                    .raw(SavingsReportFormatter.waitingJobs(
                            connection.view(ViewTopic.Decisions).decisionState().decisions(), wanted));
        }
        return ExitCode.OK;
    }
}
