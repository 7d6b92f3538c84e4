package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.operation.CheckedChange;
import io.qonnect.client.changes.operation.Plan;
import io.qonnect.client.changes.operation.Rollback;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.versions.SpecDiffGenerator;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.name.AppKey;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rollback",
        header = "Go back to an earlier version of an application",
        description = {
            "Publishes an earlier version of an application again, with its Secrets, as a new generation.",
            "It also brings back a deleted application, with the PVCs that agents still keep."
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
            description =
                    "One of those that history lists. Default: the newest earlier one whose roll-out has not failed.")
    @Nullable
    Long generation;

    @Option(names = "--now", description = "Give it to all copies at once, without waves.")
    boolean now;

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
        ChangeContext context = options.change(connection);
        FederationView view = context.applications();
        Rollback rollback = Rollback.of(named.collector(), view, context.rollouts(), key, generation, now);
        long to = rollback.to().generation();
        if (options.isDryRun()) {
            if (options.output == PublishCommand.Output.text) {
                ApplicationSpec earlier = Objects.requireNonNull(
                        rollback.change(context).request().spec());
                String diff = diff(view, named.history().side(rollback.from()), to, new Application(key, earlier));
                console().raw(diff.isEmpty() ? "" : diff + "\n");
            }
            ChangePreviewPrinter.show(context, console(), options.output, rollback);
            console().message("Nothing was published. To go back, leave out --dry-run.");
            return ExitCode.OK;
        }
        Plan<CheckedChange> plan = rollback.prepare(context);
        if (plan.change().admitted().noEffect() == null) {
            long from = rollback.from().generation();
            console().message("Going back from generation " + from + " to the content of generation " + to + ".");
        }
        return options.publisher(connection, console(), context).publish(rollback, plan);
    }

    /** Compares the current version with an earlier one, restricted to the clusters that its tenant has now. */
    static String diff(FederationView view, SpecDiffGenerator.Side from, long generation, Application earlier) {
        Application accepted = TenantLimitPredictor.accepted(view, earlier);
        return SpecDiffGenerator.of(earlier.key(), from, SpecDiffGenerator.Side.of(generation, accepted.spec()));
    }
}
