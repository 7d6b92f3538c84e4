package io.qonnect.cli.command.application;

import io.qonnect.cli.console.Console;
import io.qonnect.cli.page.DryRunFormatter;
import io.qonnect.cli.page.WhatIfAnswerFormatter;
import io.qonnect.client.analysis.whatif.ConsumptionEstimator;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.dryrun.DryRunResult;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.operation.ApplicationOperation;
import io.qonnect.client.changes.operation.VersionPreview;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.QualifiedNames;
import java.time.Instant;

/** Prints what a version of an application would do, before it is published. */
final class ChangePreviewPrinter {
    private ChangePreviewPrinter() {}

    /**
     * Prints where the components would be placed, and everything that would be replaced, removed or taken over. Fails
     * if Intake would refuse the version.
     */
    static void show(
            ChangeContext context, Console console, PublishCommand.Output output, ApplicationOperation operation) {
        VersionPreview preview = VersionPreview.of(context, operation.predict(context));
        showPlaces(console, output, preview.outlook());
        if (output == PublishCommand.Output.text) {
            DryRunSnapshot state = DryRunSnapshot.of(context.viewForDryRun());
            String sums = WhatIfAnswerFormatter.sums(ConsumptionEstimator.compare(
                    state, preview.wish(), preview.outlook().places(), Instant.now()));
            console.raw(sums.isEmpty() ? "" : "\n" + sums);
        }
        preview.warnings().forEach(console::message);
        preview.replacements().forEach(console::message);
        preview.unlinked().forEach(console::message);
    }

    static void showPlaces(Console console, PublishCommand.Output output, DryRunResult dryRun) {
        switch (output) {
            case json -> console.raw(DisplayFormatter.json(dryRun));
            case yaml -> console.raw(DisplayFormatter.yaml(dryRun));
            case name -> console.data(QualifiedNames.application(dryRun.application()));
            case text -> console.page(DryRunFormatter.text(dryRun));
        }
    }
}
