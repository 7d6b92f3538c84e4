package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.application.OptionalFile;
import io.qonnect.cli.command.application.PublishInputOptions;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.rights.AgentRbacManifests;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.SafeText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "rbac",
        header = "Print the Kubernetes permissions that an agent needs",
        modelTransformer = OptionalFile.class,
        description = {
            "Prints the rights that the agent and the watchdog need in a member cluster, as YAML for kubectl apply:"
                    + " a namespace, and for each of the two a service account with its token and two roles.",
            "With -f, prints instead what an application needs of an operator: cluster-wide objects, and rights beyond those of the agent."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect rbac | kubectl --context edge-7 apply -f -",
            "  qonnect rbac -f grafana | kubectl --context edge-7 apply --server-side -f -"
        })
public final class RbacCommand extends BaseCommand {
    private static final Pattern DEFINITION = Pattern.compile("[a-z][-a-z0-9]*(\\.[a-z0-9][-a-z0-9]*){2,}");

    @Option(
            names = "--connectivity",
            paramLabel = "DRIVER",
            completionCandidates = ConnectivityDriverNames.class,
            description = "Adds the rights of the cluster's driver: ${COMPLETION-CANDIDATES}.")
    String connectivity = ConnectivityDriverType.VALUES.id();

    @Option(
            names = "--custom-resources",
            split = ",",
            paramLabel = "PLURAL.GROUP",
            description =
                    "Adds the rights for custom resources of applications, such as externalsecrets.external-secrets.io.")
    List<String> customResources = new ArrayList<>();

    @Mixin
    PublishInputOptions input = new PublishInputOptions();

    @Override
    public Integer call() throws IOException {
        if (input.isGiven()) {
            String manifests = input.operatorManifests(console());
            console().raw(manifests);
            if (manifests.isEmpty()) {
                console().message("The application needs nothing of an operator.");
            }
            return ExitCode.OK;
        }
        ConnectivityDriverType driver = ConnectivityDriverType.byId().get(connectivity);
        if (driver == null) {
            throw RequestFailed.usage("--connectivity is \"" + connectivity + "\"; it must be "
                    + DidYouMean.joinWithOr(ConnectivityDriverType.byId().keySet()) + ".");
        }
        for (String name : customResources) {
            if (!DEFINITION.matcher(name).matches()) {
                throw RequestFailed.usage(
                        "--custom-resources has " + SafeText.quoted(name)
                                + "; it must be a name that `kubectl get crd` lists, such as externalsecrets.external-secrets.io.");
            }
        }
        console()
                .raw(AgentRbacManifests.yaml()
                        + AgentRbacManifests.yaml(driver)
                        + AgentRbacManifests.yaml(customResources));
        return ExitCode.OK;
    }
}
