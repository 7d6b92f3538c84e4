package io.qonnect.cli.command.application;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ApplicationName;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.command.options.NamespaceOption;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.client.changes.operation.SetQos;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.name.AppKey;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "qos",
        header = "Change the weights of an application's objectives",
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
        Map<Objective, Double> wanted = SetQos.parseWeights(weights);
        ChangeContext context = options.change(connection);
        AppKey key = typed.toChange(context.applications()).application();
        return options.publishOrPreview(connection, console(), context, new SetQos(key, wanted));
    }
}
