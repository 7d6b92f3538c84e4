package io.qonnect.cli.command.application;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.change.ApplicationChange;
import io.qonnect.client.versions.ApplicationVersionCollector;
import io.qonnect.client.versions.Rollback;
import io.qonnect.client.versions.SpecDiffGenerator;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.TenantLimitPredictor;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.name.AppKey;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "rollback",
        description = {
            "Publishes an earlier version of an application again, with its Secrets, as a new generation.",
            "It also brings back a deleted application, with the claims that agents still keep."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect rollback bookinfo --wait",
            "  qonnect rollback bookinfo 12 --dry-run=server"
        })
public class RollbackCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "APP", description = "The application: name or namespace/name.")
    String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "GENERATION",
            description = "One of those that history lists. Default: the one before that in force.")
    @Nullable
    Long generation;

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Mixin
    RepublishOptions options = new RepublishOptions("what would change and where each component would go");

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        options.check();
        NamedVersions named = NamedVersions.read(connection, namespace.parse(name), ApplicationName::toChange);
        AppKey key = named.key();
        FederationView view = named.view();
        ApplicationVersionCollector collector = named.collector();
        Rollback rollback = Rollback.of(collector, view, key, generation);
        CommandLineChanges changes = new CommandLineChanges(connection, Optional.of(view));
        changes.requireGeneration(key, rollback.expected());
        ApplicationChange change = CommandLineChanges.require(ApplicationChange.republishing(
                key, rollback.content(), options.takeOver.headers().expecting(rollback.expected())));
        if (options.isDryRun()) {
            if (options.output == PublishCommand.Output.text) {
                SpecDiffGenerator.Side from = named.history().side(rollback.from());
                String diff = diff(
                        view,
                        from,
                        rollback.to().generation(),
                        new Application(
                                key, Objects.requireNonNull(change.request().spec())));
                console().raw(diff.isEmpty() ? "" : diff + "\n");
            }
            ChangePreviewPrinter.show(connection, console(), options.output, change);
            console().message("Nothing was published. To go back, leave out --dry-run.");
            return ExitCode.OK;
        }
        AdmissionResult admitted = changes.require(change);
        console()
                .message(
                        admitted.noEffect() != null
                                ? "The content of generation " + rollback.to().generation()
                                        + " is in force already, so nothing changes."
                                : "Going back from generation "
                                        + rollback.from().generation() + " to the content of generation "
                                        + rollback.to().generation() + ".");
        return options.publisher(connection, console(), changes).publish(change, admitted);
    }

    /** Compares the current version with an earlier one, restricted to the clusters that its tenant has now. */
    static String diff(FederationView view, SpecDiffGenerator.Side from, long generation, Application earlier) {
        Application accepted = TenantLimitPredictor.accepted(view, earlier);
        return SpecDiffGenerator.of(earlier.key(), from, SpecDiffGenerator.Side.of(generation, accepted.spec()));
    }
}
