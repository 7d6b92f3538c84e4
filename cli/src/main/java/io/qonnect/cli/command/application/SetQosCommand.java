package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.change.ApplicationChange;
import io.qonnect.client.publish.NewestSpecFinder;
import io.qonnect.client.publish.StoredSpecReader;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "qos",
        description = {
            "Publishes an application again with other weights. Objectives that are not named weigh 0; "
                    + "only ratios matter."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect set qos bookinfo energy=2 carbon=1 --wait",
            "  qonnect set qos bookinfo carbon=1 --dry-run=server   # what would it move?"
        })
public final class SetQosCommand extends BaseCommand {
    private static final class ObjectiveNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Objective.byName().keySet().iterator();
        }
    }

    @Parameters(index = "0", paramLabel = "APP", description = "The application: name or namespace/name.")
    String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "OBJECTIVE=WEIGHT",
            completionCandidates = ObjectiveNames.class,
            description = "Such as energy=0.7. Objectives: ${COMPLETION-CANDIDATES}.")
    Map<String, String> weights = new LinkedHashMap<>();

    @Mixin
    RepublishOptions options = new RepublishOptions("where each component would go now, and why");

    @Mixin
    NamespaceOption namespace = new NamespaceOption();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        options.check();
        ApplicationName typed = namespace.parse(name);
        Map<Objective, Double> wanted = weights(weights);
        FederationView view = connection
                .viewIfAllowed(
                        ConnectionOptions.ViewTopic.Applications,
                        ConnectionOptions.ViewTopic.Clusters,
                        ConnectionOptions.ViewTopic.Profiles)
                .orElseGet(() -> connection.view(ConnectionOptions.ViewTopic.Applications));
        AppKey key = typed.toChange(view).application();
        NewestSpecFinder.NewestSpec base = connection.newest(view, key);
        Wish newest = base.existing().orElseThrow(() -> ApplicationName.notFound(view, key));
        ApplicationChange change = CommandLineChanges.require(ApplicationChange.republishing(
                key,
                StoredSpecReader.written(view, newest),
                wanted,
                options.takeOver.headers().expecting(base.expected())));
        return options.publishOrPreview(connection, console(), view, change);
    }

    public static Map<Objective, Double> weights(Map<String, String> rawWeights) {
        Map<Objective, Double> all = new TreeMap<>();
        rawWeights.forEach((name, value) -> {
            Objective objective = Objective.named(name).orElse(null);
            if (objective == null) {
                throw RequestFailed.refused("Objective is \"" + name + "\"; it must be one of "
                        + String.join(", ", new ObjectiveNames()) + ", or a metric such as water.usage.");
            }
            if (all.put(objective, number(name, value)) != null) {
                throw RequestFailed.refused("cost is given twice; pricing is another name for it.");
            }
        });
        if (all.values().stream().allMatch(w -> w == 0)) {
            throw RequestFailed.refused("All weights are 0; at least one must be above 0, such as energy=1.");
        }
        return all;
    }

    private static double number(String name, String text) {
        try {
            double value = Double.parseDouble(text);
            if (Double.isFinite(value) && value >= 0) {
                return value;
            }
        } catch (NumberFormatException e) {
            // the text is not a number
            return wrong(name, text);
        }
        return wrong(name, text);
    }

    private static double wrong(String name, String text) {
        throw RequestFailed.refused(
                "Weight of " + name + " is \"" + text + "\"; it must be a finite number of at least 0.");
    }
}
