package io.qonnect.cli.command.admin;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.context.FederationContext;
import io.qonnect.client.etcd.EtcdHttpClient;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.connections.etcd.LeaderElectionKeys;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "adopt-etcd",
        header = "Continue with a new or restored etcd",
        description = {
            "Lets the federation continue with a new or restored etcd. The command raises etcd's epoch,"
                    + " which numbers the elections of leads, above the highest one in the log of decisions.",
            "Until then, no lead makes decisions (event epoch-floor), but applications keep running. To"
                    + " confirm, give the installation's system id."
        },
        footer = {"", "Example:", "  qonnect adopt-etcd qonnect"})
public final class AdoptEtcdCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "SYSTEM-ID", description = "The installation's system id.")
    String systemId = "";

    @Option(
            names = "--etcd",
            paramLabel = "URL",
            description =
                    "An endpoint of the etcd to adopt (default: the context's; required with --bootstrap-servers).")
    @Nullable
    String etcd;

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        String endpoint = endpoint();
        FederationView view = connection.view(ViewTopic.Decisions, ViewTopic.Reports);
        String inLog = view.decisionState()
                .systemId()
                .orElseThrow(() -> RequestFailed.notAccepted(
                        "The log of decisions is empty: nothing was decided yet, so any etcd will do."));
        if (!inLog.equals(systemId)) {
            throw RequestFailed.refused("SYSTEM-ID is \"" + systemId + "\"; the log of decisions at "
                    + connection.kafka().bootstrapServers() + " is of \"" + inLog
                    + "\". Give that one if it is meant.");
        }
        // if Kafka has lost its data as well, only the agents remember the highest leader epoch
        long epoch = Math.max(
                view.decisionState().epoch(),
                view.highestReferencedStamp().stamp().epoch());
        EtcdHttpClient gateway =
                etcd == null ? new EtcdHttpClient(endpoint) : EtcdHttpClient.of(System.getenv(), endpoint);
        String key = LeaderElectionKeys.base(systemId);
        long base = gateway.get(key).map(AdoptEtcdCommand::number).orElse(0L);
        if (base >= epoch) {
            console().data("The base epoch in etcd is " + base + " already; the log ends at epoch " + epoch + ".");
        } else {
            gateway.put(key, Long.toString(epoch));
            // force a new election: a current lead got its epoch before the base was raised, so that epoch may be too
            // low
            gateway.revokeLeaseOf(LeaderElectionKeys.leader(systemId));
            console()
                    .data("The base epoch in etcd is " + epoch + " now (was " + base
                            + "). The next lead gets a higher epoch.");
        }
        console().suggestNext("get leads");
        return ExitCode.OK;
    }

    private static long number(String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private String endpoint() {
        if (etcd != null) {
            return FederationContext.withScheme(etcd);
        }
        if (!connection.isContext()) {
            throw RequestFailed.usage("Only Kafka is named, which does not say where its leads have their etcd:"
                    + " give that with --etcd URL. Nothing was done.");
        }
        return connection.context().etcdEndpoints().stream()
                .findFirst()
                .orElseThrow(() ->
                        RequestFailed.notAccepted("The context names no etcdEndpoints; give one with --etcd URL."));
    }
}
