package io.qonnect.cli.command.admin;

import io.qonnect.cli.ExitCode;
import io.qonnect.cli.command.BaseCommand;
import io.qonnect.cli.command.cluster.ClusterRegistrationStore;
import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.kafka.RecordSender;
import io.qonnect.client.view.FederationView;
import io.qonnect.client.view.PlacementBlockers;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.order.OperatorOrder;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.topic.Topics;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.producer.RecordMetadata;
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
        },
        footer = {"", "Examples:", "  qonnect resume", "  qonnect resume bookinfo"})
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

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        if (deletions) {
            return resumeDeletions();
        }
        return name == null ? federation() : application(ArgumentParser.app(name), name);
    }

    private int resumeDeletions() {
        if (name != null) {
            throw RequestFailed.usage("--deletions resumes all deletions that wait, so it takes no application.");
        }
        RecordMetadata at = send("", new OperatorOrder(OperatorOrder.Kind.ResumeDeletions, null, null, Instant.now()));
        console()
                .data("The resources that are marked for deletion now are deleted with their applications: "
                        + ClusterRegistrationStore.position(at));
        console().suggestNext("get apps -w");
        return ExitCode.OK;
    }

    private int federation() {
        FederationView view = connection.view(ConnectionOptions.ViewTopic.Events);
        String stop = PlacementBlockers.massFailure(view)
                .orElseThrow(
                        () -> RequestFailed.notAccepted("No mass-failure stop holds: there is nothing to resume."));
        console().message("The stop to end: " + stop);
        RecordMetadata at = send("", new OperatorOrder(OperatorOrder.Kind.Resume, null, null, Instant.now()));
        console().data("resume is ordered: " + ClusterRegistrationStore.position(at));
        console().suggestNext("events");
        return ExitCode.OK;
    }

    private int application(AppKey key, String shown) {
        FederationView view = connection.view(ConnectionOptions.ViewTopic.Decisions);
        Decision decision = view.decisionState()
                .decision(key)
                .orElseThrow(() -> RequestFailed.notAccepted(ArgumentParser.noApplication(shown)));
        List<String> failed = PlacementBlockers.failureMessages(decision);
        if (failed.isEmpty()) {
            throw RequestFailed.notAccepted("Nothing of " + shown + " has failed: there is nothing to resume.");
        }
        failed.forEach(l -> console().message("To be tried again: " + l));
        RecordMetadata at = send(
                key.toString(), new OperatorOrder(OperatorOrder.Kind.Resume, key, decision.stamp(), Instant.now()));
        console().data(shown + " is to be tried again: " + ClusterRegistrationStore.position(at));
        console().suggestNext("get components " + shown + " -w");
        return ExitCode.OK;
    }

    private RecordMetadata send(String key, OperatorOrder order) {
        try (RecordSender sender = connection.sender()) {
            return sender.send(Topics.ORDERS, RecordSender.ORDER, key, Json.bytes(order));
        }
    }
}
