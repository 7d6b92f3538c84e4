package io.qonnect.cli.command.application;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.admission.change.ChangeRequest;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.remote.GatewayClient;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.client.changes.operation.CheckedChange;
import io.qonnect.client.changes.operation.Plan;
import io.qonnect.client.changes.operation.PublishApplication;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.versions.SpecDiffGenerator;
import io.qonnect.client.store.versions.VersionHistory;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "diff",
        header = "Show what a file would change, or compare two versions",
        description = {
            "Shows how two versions of an application differ, or what publishing a file would change.",
            "Values of Secrets are masked. "
                    + "As kubectl diff does, it exits with 0 for no difference, 1 for a difference, and more for an error."
        },
        modelTransformer = OptionalFile.class,
        footer = {
            "",
            "Examples:",
            "  qonnect diff bookinfo             # the last change",
            "  qonnect diff bookinfo 12 17",
            "  qonnect diff -f examples/bookinfo"
        })
public final class DiffCommand extends BaseCommand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "APP",
            description = "The application: name or namespace/name.")
    @Nullable
    String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FROM",
            description = "A generation. Default: the one before that in force; with -f, that in force.")
    @Nullable
    Long from;

    @Parameters(index = "2", arity = "0..1", paramLabel = "TO", description = "A generation. Default: that in force.")
    @Nullable
    Long to;

    @Mixin
    PublishInputOptions input = new PublishInputOptions();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() throws IOException {
        String diff;
        try {
            if (input.files.isEmpty() && name != null && (input.hasOptions() || input.editsDocument())) {
                throw RequestFailed.usage("The options for manifests and charts go with -f.");
            }
            Optional<GatewayClient> gateway = connection.gateway();
            if (gateway.isPresent()) {
                return new DocumentForwarder(gateway.get(), spec)
                        .run(input, input.files.isEmpty() ? null : input.read(console(), connection));
            }
            diff = input.files.isEmpty() ? ofVersions() : ofFile();
        } catch (RequestFailed failed) {
            // exit code 1 of diff means that the versions differ, so invalid input must get another exit code
            throw failed.kind() == RequestFailed.Kind.Refused ? RequestFailed.notAccepted(failed.sentences()) : failed;
        }
        console().raw(diff);
        return diff.isEmpty() ? ExitCode.OK : ExitCode.REFUSED;
    }

    private String ofVersions() {
        if (name == null) {
            throw RequestFailed.usage("Name an application, or a file with -f.");
        }

        NamedVersions named = NamedVersions.read(connection, input.namespace.parse(name), ApplicationName::toRead);
        AppKey key = named.key();
        VersionHistory versions = named.history();
        return SpecDiffGenerator.of(
                key,
                versions.side(from == null ? versions.previous() : versions.at(from)),
                versions.side(to == null ? versions.current() : versions.at(to)));
    }

    private String ofFile() throws IOException {
        if (to != null) {
            throw RequestFailed.usage("With -f, the file takes the place of TO; give at most one generation.");
        }
        PreparedApplication file = input.read(console(), connection);
        AppKey key = file.application().key();
        if (name != null && !input.namespace.app(name).equals(key)) {
            throw RequestFailed.usage(
                    "The file is of the application " + key + ", but another name or namespace is given.");
        }
        ChangeContext context = connection.change();
        Plan<CheckedChange> predicted = new PublishApplication(file.application(), file.bytes()).predict(context);
        ChangeRequest request = predicted.change().change().request();
        AdmissionResult result = predicted.change().admitted();
        // the difference is shown anyway, since it is what explains most refusals
        if (result.isRefused()) {
            console().message("Publishing this would be refused:");
            ChangeRefusal.of(key, result.problems()).sentences().forEach(console()::message);
        }
        predicted.warnings().forEach(console()::message);
        return ofFile(context.applications(), new Application(key, Objects.requireNonNull(request.spec())));
    }

    /** Compares a published version with the file as it would be stored, restricted to the clusters of its tenant. */
    String ofFile(FederationView view, Application file) {
        Application accepted = TenantLimitPredictor.accepted(view, file);
        return SpecDiffGenerator.of(
                file.key(), published(view, file.key()), new SpecDiffGenerator.Side("to publish", accepted.spec()));
    }

    private SpecDiffGenerator.Side published(FederationView view, AppKey key) {
        if (from != null) {
            VersionHistory versions = VersionHistory.of(connection.versions(key, new FederationView()), key);
            return versions.side(versions.at(from));
        }
        Wish wish = view.wishes().get(key);
        return wish == null
                ? new SpecDiffGenerator.Side("not published", null)
                : SpecDiffGenerator.Side.of(wish.generation(), wish.spec());
    }
}
