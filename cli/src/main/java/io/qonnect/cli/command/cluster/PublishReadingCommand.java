package io.qonnect.cli.command.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.operation.Plan;
import io.qonnect.client.changes.operation.PublishReading;
import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "publish-reading",
        header = "Publish a price, a carbon intensity or another metric",
        description = {
            "Publishes a value of a cluster or component: a price, a carbon intensity, or a metric of your" + " own.",
            "A measurement that is more than four times the last one, or less than a quarter of it, counts"
                    + " only after a second one confirms it. A value with --calendar counts at once."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect publish-reading --cluster fog-cost carbon.intensity \"312 g/kWh\"",
            "  qonnect publish-reading --selector region=de energy.price \"12 ct/kWh\"",
            "  qonnect publish-reading --cluster fog-cost --withdraw carbon.intensity"
        })
public final class PublishReadingCommand extends BaseCommand {

    @Parameters(index = "0", paramLabel = "METRIC", description = "Such as energy.price or water.usage.")
    String metric = "";

    @Parameters(index = "1..*", paramLabel = "VALUE", description = "The value with its unit.")
    List<String> value = new ArrayList<>();

    @Option(names = "--cluster", paramLabel = "NAME", description = "The cluster that has the value.")
    @Nullable
    String cluster;

    @Option(
            names = "--selector",
            paramLabel = "LABEL=VALUE",
            split = ",",
            description = "All clusters with these labels, also region and tier.")
    @Nullable
    Map<String, String> selector;

    @Option(
            names = "--nodes",
            paramLabel = "LABEL=VALUE",
            split = ",",
            description = "Only the nodes with these labels, for a price or power.")
    @Nullable
    Map<String, String> nodes;

    @Option(names = "--all", description = "All clusters.")
    boolean all;

    @Option(
            names = "--component",
            paramLabel = "APP/COMPONENT",
            description =
                    "The component, for service.latency.p95, service.errors, traffic.requests.TARGET and traffic.responses.TARGET.")
    @Nullable
    String component;

    @Option(
            names = "--source",
            paramLabel = "NAME",
            description = "Your name for the source (default: ${DEFAULT-VALUE}).")
    String source = "command-line";

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            description = "What a carbon intensity counts: " + CarbonKind.CHOICES + ".")
    @Nullable
    String kind;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "From when it holds, such as 2026-05-04T10:00Z (default: now).")
    @Nullable
    String from;

    @Option(
            names = "--valid-for",
            paramLabel = "DURATION",
            description = "For how long it holds (default: ${DEFAULT-VALUE}).")
    String validFor = "1h";

    @Option(names = "--calendar", description = "The value is certain, like a tariff, and no measurement.")
    boolean calendar;

    @Option(names = "--withdraw", description = "Takes back all values of this source and metric.")
    boolean withdraw;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    /** Accepts a negative value such as {@code -5 EUR/MWh}, which picocli would otherwise parse as an option. */
    @Spec
    void allowNegativeValues(CommandSpec spec) {
        spec.parser().unmatchedOptionsArePositionalParams(true);
    }

    @Override
    public Integer call() {
        Stream.concat(Stream.of(metric), value.stream())
                .filter(word -> word.startsWith("--"))
                .findFirst()
                .ifPresent(word -> {
                    throw RequestFailed.usage("Unknown option: '" + word + "'");
                });
        if (withdraw != value.isEmpty()) {
            throw RequestFailed.usage("Give either a value with its unit, such as \"12 ct/kWh\", or --withdraw.");
        }
        if ((cluster != null || component != null) == (all || selector != null)) {
            throw RequestFailed.usage("Say what the reading is about: --cluster, --component, --selector or --all.");
        }
        PublishReading publish = new PublishReading(record(Instant.now()));
        ChangeContext context = connection.change();
        Plan<Reading> plan = publish.prepare(context);
        RecordPosition at = publish.send(context, plan.change());
        console().data(plan.change().metric() + (withdraw ? " withdrawn: " : " published: ") + at);
        plan.warnings().forEach(console()::message);
        console().suggestNext(cluster == null ? "get clusters -o wide" : "describe cluster " + cluster);
        return ExitCode.OK;
    }

    private ObjectNode record(Instant now) {
        ObjectNode record =
                Json.mapper().createObjectNode().put("metric", metric).put("source", source);
        Optional.ofNullable(cluster).ifPresent(name -> record.put("cluster", name));
        Optional.ofNullable(component).ifPresent(name -> record.put("component", name));
        Optional.ofNullable(kind).ifPresent(id -> record.put("kind", id));
        if (all || selector != null) {
            record.putPOJO("selector", selector == null ? Map.of() : selector);
        }
        Optional.ofNullable(nodes).ifPresent(labels -> record.putPOJO("nodes", labels));
        if (withdraw) {
            return record.put("withdrawn", true);
        }
        ObjectNode interval = calendar ? record.putArray("values").addObject().put("from", now.toString()) : record;
        interval.put("value", String.join(" ", value)).put("validFor", validFor);
        Optional.ofNullable(from).ifPresent(time -> interval.put("from", time));
        return record;
    }
}
