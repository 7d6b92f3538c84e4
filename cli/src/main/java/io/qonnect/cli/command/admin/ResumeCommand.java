package io.qonnect.cli.command.admin;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.operation.ResumeApplication;
import io.qonnect.client.changes.operation.ResumeDeletions;
import io.qonnect.client.changes.operation.ResumeFailovers;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.SafeText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "resume",
        header = "Retry what failed, or release halted failovers or deletions",
        description = {
            "Lets QONNECT go on with something that it has stopped by itself. It does not undo `pause`:"
                    + " use `unpause` for that. The command has three forms.",
            "`resume APP` retries the application in the clusters where it failed or missed a service"
                    + " level, as a new version would. It also retries a roll-out that was halted or rolled back,"
                    + " and a move with data. Jobs that wait for a better hour start now.",
            "`resume` alone releases the failovers that were halted because too many clusters stopped"
                    + " responding at once. Those clusters then count as lost, and their components start elsewhere.",
            "`resume --deletions` releases the deletions of Application resources that were held back"
                    + " because there were too many at once."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect resume                         # release halted failovers",
            "  qonnect resume bookinfo                # retry an application",
            "  qonnect resume --deletions --dry-run   # which deletions wait?",
            "  qonnect resume --deletions -n shop"
        })
public final class ResumeCommand extends BaseCommand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "APP",
            description = "The application to retry: name or namespace/name.")
    @Nullable
    String name;

    @Option(names = "--deletions", description = "Release the deletions of Application resources that were held back.")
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
        ResumeDeletions resume = new ResumeDeletions(namespace);
        if (dryRun) {
            resume.warnings(connection.view(ViewTopic.Applications, ViewTopic.Events))
                    .forEach(this::printInDryRun);
            return ExitCode.OK;
        }
        RecordPosition at = connection.run(resume);
        console()
                .data("The resources " + (namespace == null ? "" : "of " + namespace + " ")
                        + "that are marked for deletion now are deleted with their applications: "
                        + at);
        console().suggestNext("get apps -w");
        return ExitCode.OK;
    }

    /** Prints a warning, or only its application if that is to be deleted. Those names are the output of a dry run. */
    private void printInDryRun(Warning warning) {
        if (warning.code() == WarningCode.DELETION_RESUMED) {
            warning.values().forEach(console()::data);
        } else {
            console().message(warning);
        }
    }

    private int federation() {
        console().data("resume is ordered: " + connection.run(new ResumeFailovers()));
        console().suggestNext("events");
        return ExitCode.OK;
    }

    private int application(ApplicationName typed) {
        ChangeContext context = connection.change();
        AppKey key = typed.toChange(context.view(ViewTopic.Decisions)).application();
        String shown = DisplayFormatter.app(key);
        String effect = ResumeApplication.hasWaitingJobs(context.decision(key))
                ? " is to start its waiting Jobs now: "
                : " is to be tried again: ";
        console().data(shown + effect + new ResumeApplication(key).run(context, console()::message));
        console().suggestNext("get components " + shown + " -w");
        return ExitCode.OK;
    }
}
