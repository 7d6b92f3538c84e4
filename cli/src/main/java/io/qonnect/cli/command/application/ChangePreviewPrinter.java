package io.qonnect.cli.command.application;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.page.WhatIfAnswerFormatter;
import io.qonnect.client.change.ApplicationChange;
import io.qonnect.client.change.ApplicationChangeService;
import io.qonnect.client.change.ChangeWarnings;
import io.qonnect.client.dryrun.DryRunSnapshot;
import io.qonnect.client.dryrun.ServerDryRun;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.IgnoredInput;
import io.qonnect.client.view.UnroutedCallDetector;
import io.qonnect.client.whatif.ConsumptionEstimator;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Prints what a version of an application would do, before it is published. */
final class ChangePreviewPrinter {
    private ChangePreviewPrinter() {}

    /**
     * Prints where the components would be placed, and everything that would be replaced, removed or taken over. Fails
     * if Intake would refuse the version.
     */
    static void show(
            ConnectionOptions connection, Console console, PublishCommand.Output output, ApplicationChange change) {
        FederationView view = DryRunExecutor.view(connection);
        CommandLineChanges changes = new CommandLineChanges(connection, Optional.of(view));
        ApplicationChangeService service = changes.service();
        AdmissionResult admitted = CommandLineChanges.require(service.checkAsOwner(
                changes.keepGeneratedValues(change, console).request()));
        ServerDryRun.Result answer = service.preview(admitted);
        DryRunExecutor.show(console, output, answer.outlook());
        if (output == PublishCommand.Output.text) {
            String sums = WhatIfAnswerFormatter.sums(ConsumptionEstimator.compare(
                    DryRunSnapshot.of(view), admitted.wish(), answer.outlook().places(), Instant.now()));
            console.raw(sums.isEmpty() ? "" : "\n" + sums);
        }
        ChangeWarnings.ofHandovers(admitted).forEach(console::message);
        service.dataWarnings(admitted).forEach(console::message);
        IgnoredInput.ofApplication(admitted.wish().wanted().orElseThrow(), view).forEach(console::message);
        ChangeWarnings.ofSealedValues(admitted, view).ifPresent(console::message);
        answer.replacements().forEach(console::message);
        List<Warning> unlinked = view.visibility().showsAll()
                ? answer.unlinked()
                : UnroutedCallDetector.unlinkedInView(
                        change.key(), admitted.wish().wanted().orElseThrow(), view);
        unlinked.forEach(console::message);
        answer.uncheckedKinds().ifPresent(console::message);
    }
}
