package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.command.options.ClusterNameConverter;
import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.changes.operation.SetCluster;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "cluster",
        header = "Declare a cluster's price, labels or other values",
        description = {
            "Changes what is declared of a cluster. A declared value wins over readings and measurements.",
            "FIELD is price, electricity, rate, power, carbon, latency or another metric (with unit), tier, region, gateway, cordoned,"
                    + " or label.NAME; an empty value takes the declaration back.",
            "max-cpu and max-memory declare a cluster elastic: its autoscaler may add nodes until they have so much for"
                    + " pods. node-cpu and node-memory say how large a pod such a node can take.",
            "secrets=Named gives it only the Secrets of components that name it, its tier or a declared label; the default is All.",
            "connectivity, network and expose are as for join. distance.CLUSTER is the round trip to another cluster.",
            "load-balancer.source-ranges (with commas), load-balancer.class and load-balancer.annotation.KEY are the"
                    + " fields of the load balancers that expose=load-balancer creates."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect set cluster fog-cost price=\"0.5 EUR/h\"",
            "  qonnect set cluster fog-cost carbon=\"312 gCO2eq/kWh\" latency=\"12 ms\"",
            "  qonnect set cluster fog-cost cordoned=true",
            "  qonnect set cluster gke-1 max-cpu=64 max-memory=256Gi"
        })
public final class SetClusterCommand extends BaseCommand {

    @Parameters(index = "0", paramLabel = "NAME", converter = ClusterNameConverter.class, description = "The cluster.")
    String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "FIELD=VALUE",
            description = "Such as price=\"0.5 EUR/h\".")
    Map<String, String> changes = new LinkedHashMap<>();

    @Mixin
    ConnectionOptions connection = new ConnectionOptions();

    @Override
    public Integer call() {
        var at = connection.run(new SetCluster(name, changes));
        String declared = changes.entrySet().stream()
                .map(change ->
                        change.getKey() + (change.getValue().isBlank() ? " is taken back" : " is " + change.getValue()))
                .collect(Collectors.joining(", "));
        console().data(name + " declared: " + declared + ". Recorded: " + at);
        console().suggestNext("get clusters " + name + " -o wide");
        return ExitCode.OK;
    }
}
