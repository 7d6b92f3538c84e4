package io.qonnect.cli.command.admin;

import io.qonnect.cli.access.RecordPosition;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.change.HeldDeletions;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.PlacementBlockers;
import io.qonnect.client.view.PublishWarnings;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.problem.SafeText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "resume",
        description = {
            "Without APP: ends a mass-failure stop, so that the silent clusters count as lost and their "
                    + "components are replaced. With APP: retries the application in clusters where it failed, as a"
                    + " new version would, and in those where it missed a service level."
                    + " A roll-out that is halted or rolled back is tried again, and so is a move with data."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect resume",
            "  qonnect resume bookinfo",
            "  qonnect resume --deletions --dry-run   # which deletions wait?",
            "  qonnect resume --deletions -n shop"
        })
public final class ResumeCommand extends BaseCommand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "APP",
            description = "The application: name or namespace/name.")
    @Nullable
    String name;

    @Option(
            names = "--deletions",
            description =
                    "Instead, let the deletions of Application resources go on that wait because they were too many.")
    boolean deletions;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NS",
            description = "The namespace of APP. With --deletions: only those of this namespace. Default: all.")
    @Nullable
    String namespace;

    @Option(names = "--dry-run", description = "With --deletions: list them, and change nothing.")
    boolean dryRun;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        if (deletions) {
            return resumeDeletions();
        }
        if (dryRun || (namespace != null && name == null)) {
            throw RequestFailed.usage(
                    dryRun
                            ? "--dry-run goes with --deletions."
                            : "--namespace goes with an application, or with --deletions.");
        }
        return name == null
                ? federation()
                : application(new ApplicationName(name, namespace, ApplicationName.Form.Application));
    }

    private int resumeDeletions() {
        if (name != null) {
            throw RequestFailed.usage(
                    "--deletions takes no application. To resume only some deletions, name their namespace with -n.");
        }
        if (namespace != null && !DnsLabel.is(namespace)) {
            throw RequestFailed.usage(
                    "--namespace is " + SafeText.quoted(namespace) + "; it must be the name of a namespace.");
        }
        Optional<FederationView> view = dryRun
                ? Optional.of(
                        connection.view(ConnectionOptions.ViewTopic.Applications, ConnectionOptions.ViewTopic.Events))
                : connection.viewIfAllowed(
                        ConnectionOptions.ViewTopic.Applications, ConnectionOptions.ViewTopic.Events);
        view.ifPresent(this::listDeletions);
        if (dryRun) {
            return ExitCode.OK;
        }
        OperatorOrder.Kind kind =
                namespace == null ? OperatorOrder.Kind.ResumeDeletions : OperatorOrder.Kind.ResumeNamespaceDeletions;
        RecordPosition at =
                connection.federation().sendOrder(new OperatorOrder(kind, null, null, Instant.now(), namespace));
        console()
                .data("The resources " + (namespace == null ? "" : "of " + namespace + " ")
                        + "that are marked for deletion now are deleted with their applications: "
                        + at);
        console().suggestNext("get apps -w");
        return ExitCode.OK;
    }

    /** Prints the held deletions, each with the data that it destroys. Only a dry run has them as its output. */
    private void listDeletions(FederationView view) {
        List<AppKey> held = HeldDeletions.of(view).stream()
                .filter(key -> namespace == null || key.namespace().equals(namespace))
                .toList();
        if (held.isEmpty()) {
            console()
                    .message("No hub has reported a held deletion"
                            + (namespace == null ? "." : " in " + namespace + "."));
        }
        for (AppKey key : held) {
            if (dryRun) {
                console().data(key.toString());
            } else {
                console().message("To be deleted: " + key);
            }
            PublishWarnings.ofDeletion(key, view.wishes()).forEach(console()::message);
        }
    }

    private int federation() {
        FederationView view = connection.view(ConnectionOptions.ViewTopic.Events);
        String stop = PlacementBlockers.massFailure(view)
                .orElseThrow(
                        () -> RequestFailed.notAccepted("No mass-failure stop holds: there is nothing to resume."));
        console().message("The stop to end: " + stop);
        RecordPosition at = connection
                .federation()
                .sendOrder(new OperatorOrder(OperatorOrder.Kind.Resume, null, null, Instant.now(), null));
        console().data("resume is ordered: " + at);
        console().suggestNext("events");
        return ExitCode.OK;
    }

    private int application(ApplicationName typed) {
        FederationView view = connection.view(ConnectionOptions.ViewTopic.Decisions);
        AppKey key = typed.toChange(view).application();
        String shown = DisplayFormatter.app(key);
        Decision decision = view.decisionState().decision(key).orElseThrow(() -> ApplicationName.notFound(view, key));
        List<String> failed = PlacementBlockers.failureMessages(decision);
        if (failed.isEmpty()) {
            throw RequestFailed.notAccepted("Nothing of " + shown + " has failed: there is nothing to resume.");
        }
        failed.forEach(l -> console().message("To be tried again: " + l));
        RecordPosition at = connection
                .federation()
                .sendOrder(new OperatorOrder(OperatorOrder.Kind.Resume, key, decision.stamp(), Instant.now(), null));
        console().data(shown + " is to be tried again: " + at);
        console().suggestNext("get components " + shown + " -w");
        return ExitCode.OK;
    }
}
