package io.qonnect.cli.command.inspect;

import io.qonnect.cli.command.options.KindConverter;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.UsageListings;
import io.qonnect.client.store.ViewFeed;
import io.qonnect.client.store.ViewTopic;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "top",
        header = "Show requested CPU and memory by cluster or application",
        description = {
            "Shows the CPU and memory that pods request, by cluster or by application. --sort-by puts the largest first."
        },
        footer = {"", "Examples:", "  qonnect top clusters --sort-by cpu", "  qonnect top apps -n shop"})
public final class TopCommand extends ListingCommand {
    enum ResourceType {
        clusters,
        apps;

        static final class Converter extends KindConverter<ResourceType> {
            Converter() {
                super(values());
            }
        }
    }

    @Parameters(
            index = "0",
            paramLabel = "WHAT",
            converter = ResourceType.Converter.class,
            completionCandidates = ResourceType.Converter.class,
            description = "One of ${COMPLETION-CANDIDATES}; or KIND/NAME.")
    KindConverter.KindAndName<ResourceType> what = new KindConverter.KindAndName<>(ResourceType.clusters, null);

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "NAME", description = "Names to list.")
    List<String> more = List.of();

    @Override
    public Integer call() {
        List<String> names = new ResourceType.Converter().names(what, more);
        switch (what.kind()) {
            case clusters -> list(ListedKind.ofClusters(UsageListings.CLUSTERS), names);
            case apps ->
                list(
                        ListedKind.ofApplications("app", UsageListings.APPS, UsageListings.AppUsage::application, null),
                        names);
        }
        console().suggestNext("report        # money, energy and carbon by application");
        return ExitCode.OK;
    }

    @Override
    ViewFeed follow() {
        return connection.followPresent(
                view,
                what.kind() == ResourceType.clusters
                        ? GetCommand.ResourceType.clusters.parts()
                        : List.of(ViewTopic.Applications, ViewTopic.Decisions));
    }

    @Override
    boolean sortsLargestFirst() {
        return true;
    }
}
