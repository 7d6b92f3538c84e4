package io.qonnect.cli.command;

import io.qonnect.cli.CommandFailed;
import io.qonnect.cli.ExitCode;
import io.qonnect.cli.rights.AgentRights;
import io.qonnect.kb.link.Driver;
import io.qonnect.kb.reader.DidYouMean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "rbac",
        description = {
            "Prints the rights that the agent and the watchdog need in a member cluster, as YAML for kubectl apply:"
                    + " a namespace, and for each of the two a service account with its token and two roles."
        },
        footer = {"", "Example:", "  qonnect rbac | kubectl --context edge-7 apply -f -"})
final class RbacCommand extends BaseCommand {
    @Option(
            names = "--connectivity",
            paramLabel = "DRIVER",
            completionCandidates = DriverNames.class,
            description = "Adds the rights of the cluster's driver: ${COMPLETION-CANDIDATES}.")
    String connectivity = Driver.VALUES.id();

    @Override
    public Integer call() {
        Driver driver = Driver.byId().get(connectivity);
        if (driver == null) {
            throw CommandFailed.usage("--connectivity is \"" + connectivity + "\"; it must be "
                    + DidYouMean.either(Driver.byId().keySet()) + ".");
        }
        console().raw(AgentRights.yaml() + AgentRights.yaml(driver));
        return ExitCode.OK;
    }
}
