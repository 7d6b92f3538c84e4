package io.qonnect.cli.command.inspect;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.SelectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.console.Spinner;
import io.qonnect.cli.page.WhatIfAnswerFormatter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.analysis.whatif.WhatIfAnswer;
import io.qonnect.client.analysis.whatif.WhatIfEvaluator;
import io.qonnect.client.analysis.whatif.WhatIfQuestion;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.store.ApplicationLookup;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import java.time.Instant;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "whatif",
        header = "Preview a lost cluster, a new price or another change",
        aliases = "what-if",
        description = {
            "Shows what a change would move, what would fit nowhere, and what it would cost.",
            "The command runs the placement rules over all applications, and changes nothing. Options may"
                    + " be repeated and combined."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect whatif --lost fog-cost",
            "  qonnect whatif --drain edge-cost --add edge-2 --like edge-cost",
            "  qonnect whatif --set fog-cost:price=x2",
            "  qonnect whatif --tier bookinfo:reviews=any",
            "  qonnect whatif --weights bookinfo:carbon=2,cost=1 -o json"
        })
public final class WhatIfCommand extends BaseCommand {
    @Mixin
    WhatIfOptions whatIfOptions = new WhatIfOptions();

    @Mixin
    SelectionOptions selection = new SelectionOptions();

    @Option(names = "--all", description = "List every component, not only the first 20 of each list.")
    boolean all;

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
        WhatIfQuestion request = whatIfOptions.question();
        request.changedApplications()
                .map(AppKey::parse)
                .filter(key -> !connection.federation().visibility().shows(key))
                .findFirst()
                .ifPresent(key -> {
                    throw RequestFailed.notAccepted(ApplicationLookup.hidden(key));
                });
        Predicate<AppKey> wanted = selection.applications(connection);
        DryRunSnapshot state = DryRunSnapshot.of(connection.federation().viewForDryRun());
        Spinner spinner = console().spinner("planning all applications");
        WhatIfAnswer answer;
        try {
            answer = WhatIfEvaluator.answer(state, request, Instant.now()).only(wanted);
        } finally {
            spinner.close();
        }
        console()
                .raw(
                        switch (output) {
                            case text -> WhatIfAnswerFormatter.text(answer, all);
                            case json -> DisplayFormatter.json(answer);
                            case yaml -> DisplayFormatter.yaml(answer);
                        });
        console().message("Nothing was changed." + (answer.commands().isEmpty() ? "" : " To make it real:"));
        // append the connection options, so that the commands act on the federation that was queried
        answer.commands()
                .forEach(command ->
                        console().message("  " + command + console().commands().connection()));
        return ExitCode.OK;
    }
}
