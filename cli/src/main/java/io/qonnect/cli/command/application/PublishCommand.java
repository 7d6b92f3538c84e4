package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.WaitOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.PlacementExplanationFormatter;
import io.qonnect.cli.remote.GatewayClient;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.input.ApplicationFileReader.PreparedApplication;
import io.qonnect.client.changes.operation.PublishApplication;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.client.text.QualifiedNames;
import io.qonnect.kb.application.FormatConversion;
import io.qonnect.kb.record.ExpectedGeneration;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "publish",
        header = "Deploy a new or changed application",
        aliases = "apply",
        description = {
            "Publishes a new or changed application, which QONNECT then places and deploys. If the"
                    + " application is invalid, the command reports all its problems at once."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect publish -f examples/bookinfo --wait",
            "  qonnect publish -f deploy.yaml --name shop --tier edge --weight energy=1",
            "  qonnect publish -f charts/shop --set replicas=2        # needs helm",
            "  qonnect publish -f app.yaml --dry-run=server           # where would it go?",
            "  qonnect publish -f app.yaml --dry-run=client -o json   # for kcat"
        })
public final class PublishCommand extends BaseCommand {
    enum DryRun {
        client,
        server
    }

    enum Output {
        text,
        name,
        json,
        yaml;

        void check(boolean dryRun) {
            if (!dryRun && (this == json || this == yaml)) {
                throw RequestFailed.usage("-o " + this + " shows what --dry-run found; give both.");
            }
        }
    }

    @Mixin
    PublishInputOptions input = new PublishInputOptions();

    @Mixin
    GenerationOption generation = new GenerationOption();

    @Mixin
    TakeOverOption takeOver = new TakeOverOption();

    @Mixin
    WaitOptions waiting = new WaitOptions();

    @Option(
            names = "--dry-run",
            paramLabel = "client|server",
            description = {
                "Publish nothing. client: check and show it, without Kafka.",
                "server: say where each component would go now, and why, which objects would be deleted or recreated, and which calls would end."
            })
    @org.jspecify.annotations.Nullable
    DryRun dryRun;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description =
                    "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}. json and yaml need --dry-run; client prints the record's value, json on one line.")
    Output output = Output.text;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() throws IOException {
        output.check(dryRun != null);
        ExpectedGeneration expected = generation.expected();
        PreparedApplication published = input.read(console(), dryRun == DryRun.client ? null : connection);
        published.remarks().forEach(console()::message);
        if (dryRun != null && input.hasSource()) {
            ComponentSummary.lines(published.application().spec()).forEach(console()::message);
        }
        Optional<GatewayClient> gateway = dryRun == DryRun.client ? Optional.empty() : connection.gateway();
        if (gateway.isPresent()) {
            int exitCode = new DocumentForwarder(gateway.get(), spec).run(input, published);
            if (exitCode == ExitCode.OK && dryRun == DryRun.server) {
                suggestPublishing();
            }
            return exitCode;
        }
        PublishApplication publish = new PublishApplication(published.application(), published.bytes());
        FormatConversion converted = published.application().spec().converted();
        if (converted != null) {
            PlacementExplanationFormatter.lines(converted).forEach(console()::message);
        }
        if (dryRun == DryRun.client) {
            publish.checkWithoutFederation().forEach(console()::message);
            show(published.withExplicitNamespace());
            return ExitCode.OK;
        }
        ChangeContext context = connection.change(takeOver.headers().expecting(expected));
        if (dryRun == DryRun.server) {
            ChangePreviewPrinter.show(context, console(), output, publish);
            sayNotPublished("Nothing was published.");
            return ExitCode.OK;
        }
        return new SpecPublisher(connection, console(), waiting, context, output == Output.name)
                .publish(publish, publish.prepare(context));
    }

    private void sayNotPublished(String sentence) {
        console().message(sentence);
        suggestPublishing();
    }

    private void suggestPublishing() {
        if (!input.isStandardInput() && !input.generated.readsStandardInput()) {
            console().suggestNext("publish -f " + input.toArguments() + " --wait");
        }
    }

    private void show(PreparedApplication published) {
        String key = published.application().key().toString();
        switch (output) {
            case json -> console().data(new String(published.bytes(), StandardCharsets.UTF_8));
            case yaml -> console().raw(DisplayFormatter.yaml(published.document()));
            case name ->
                console()
                        .data(QualifiedNames.application(published.application().key()));
            case text ->
                console()
                        .data(DisplayFormatter.app(published.application().key()) + " is in order: "
                                + DisplayFormatter.count(
                                        published
                                                .application()
                                                .spec()
                                                .components()
                                                .size(),
                                        "component")
                                + ", "
                                + published.bytes().length + " bytes");
        }
        sayNotPublished("Not published: it would go to " + Topics.SPECS + " under the key " + key + ".");
    }
}
