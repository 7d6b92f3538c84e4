package io.qonnect.cli.command.cluster;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.ClusterConnectivityEditor;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.changes.input.NodePriceFile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.name.DnsLabel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code install} and {@code join} describe a cluster. */
final class RegistrationOptions {
    @Option(names = "--region", paramLabel = "REGION", description = "Where it is, as free text.")
    @Nullable
    String region;

    @Option(
            names = "--gateway",
            paramLabel = "ADDRESS",
            description = "Host or IP by which other clusters reach its services.")
    @Nullable
    String gateway;

    @Option(
            names = "--network",
            paramLabel = "NAME",
            description = "Its pod network. Pods of clusters with the same one reach each other by their addresses.")
    @Nullable
    String network;

    @Option(
            names = "--expose",
            paramLabel = "HOW",
            description = "How clusters of other networks reach its pods: nodes or load-balancer.")
    @Nullable
    String expose;

    @Option(
            names = "--load-balancer-source-ranges",
            paramLabel = "CIDR",
            split = ",",
            description = "The addresses that may connect to those load balancers. Default: anybody.")
    List<String> sourceRanges = new ArrayList<>();

    @Option(names = "--load-balancer-class", paramLabel = "CLASS", description = "Their loadBalancerClass.")
    @Nullable
    String balancerClass;

    @Option(
            names = "--load-balancer-annotation",
            paramLabel = "KEY=VALUE",
            description = "An annotation of theirs, such as the one for an internal address; repeatable.")
    Map<String, String> balancerAnnotations = new LinkedHashMap<>();

    @Option(
            names = "--connectivity",
            paramLabel = "DRIVER",
            completionCandidates = ConnectivityDriverNames.class,
            description = "${COMPLETION-CANDIDATES}. Default: service with --network or --expose, else values.")
    @Nullable
    String connectivity;

    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "For placement.clusterAffinity; repeatable.")
    Map<String, String> labels = new LinkedHashMap<>();

    @Option(
            names = "--secrets",
            paramLabel = "WHICH",
            description =
                    "The Secrets that it may get: All (default), or Named, which are those of components that name it, its tier or a declared label.")
    @Nullable
    String secrets;

    @Option(
            names = "--fact",
            paramLabel = "METRIC=VALUE",
            description = "A declared value with its unit, such as price=\"0.02 EUR/h\"; repeatable.")
    Map<String, String> facts = new LinkedHashMap<>();

    @Option(
            names = "--max-cpu",
            paramLabel = "AMOUNT",
            description =
                    "For a cluster with an autoscaler: the CPU that all its nodes together may have for pods, such"
                            + " as 64. Components then go there though a node has to be added for them.")
    @Nullable
    String maxCpu;

    @Option(names = "--max-memory", paramLabel = "AMOUNT", description = "The memory likewise, such as 256Gi.")
    @Nullable
    String maxMemory;

    @Option(
            names = "--node-cpu",
            paramLabel = "AMOUNT",
            description = "The CPU that one pod can have at most on a node that is added. Default: --max-cpu.")
    @Nullable
    String nodeCpu;

    @Option(names = "--node-memory", paramLabel = "AMOUNT", description = "The memory likewise. Default: --max-memory.")
    @Nullable
    String nodeMemory;

    @Option(
            names = "--prices",
            paramLabel = "FILE",
            description = "Prices by instance type, in the file that `scan --prices` writes.")
    @Nullable
    Path prices;

    static ClusterRegistration blank(String name) {
        if (!DnsLabel.is(name)) {
            throw RequestFailed.refused("NAME is \"" + name
                    + "\"; it must be a DNS label: 1 to 63 of a-z, 0-9 and '-', not starting or ending with '-'.");
        }
        return ClusterRegistration.builder(name, Tier.cloud).build();
    }

    ClusterRegistration applyTo(ClusterRegistration old, @Nullable String tier, @Nullable String kubeContext) {
        return ClusterRegistrationEditor.apply(old, changes(old.name(), tier, kubeContext));
    }

    /** Returns the given options as fields of {@code set cluster}. */
    Map<String, String> changes(String name, @Nullable String tier, @Nullable String kubeContext) {
        Map<String, String> changes = new LinkedHashMap<>();

        putIfSet(
                changes,
                List.of("tier", "region", "gateway", "secrets"),
                Arrays.asList(tier, region, gateway, secrets));
        putIfSet(changes, ClusterRegistrationEditor.ELASTIC, Arrays.asList(maxCpu, maxMemory, nodeCpu, nodeMemory));
        putIfSet(changes, ClusterRegistrationEditor.CONNECTIVITY, Arrays.asList(connectivity, network, expose));
        putIfSet(
                changes,
                List.of(ClusterConnectivityEditor.BALANCER_CLASS, ClusterConnectivityEditor.SOURCE_RANGES),
                Arrays.asList(balancerClass, sourceRanges.isEmpty() ? null : String.join(",", sourceRanges)));
        balancerAnnotations.forEach((key, value) -> changes.put(ClusterConnectivityEditor.ANNOTATION + key, value));
        labels.forEach((key, value) -> changes.put("label." + key, value));
        changes.putAll(facts);
        List<String> reserved =
                new ArrayList<>(List.of("tier", "region", "gateway", "gatewayAddress", "cordoned", "secrets"));
        reserved.addAll(ClusterRegistrationEditor.ELASTIC);
        reserved.addAll(ClusterRegistrationEditor.CONNECTIVITY);
        reserved.retainAll(facts.keySet());
        if (!reserved.isEmpty()) {
            throw RequestFailed.refused("--fact names " + reserved + ", which are no metrics.");
        }
        pricesOf(name, kubeContext)
                .forEach((type, price) -> changes.put(ClusterRegistrationEditor.PRICE + type, price));
        return changes;
    }

    private static void putIfSet(Map<String, String> changes, List<String> fields, List<@Nullable String> values) {
        for (int i = 0; i < fields.size(); i++) {
            String value = values.get(i);
            if (value != null) {
                changes.put(fields.get(i), value);
            }
        }
    }

    private Map<String, String> pricesOf(String name, @Nullable String kubeContext) {
        if (prices == null) {
            return Map.of();
        }
        Map<String, Map<String, String>> all = NodePriceFile.read(prices);
        List<String> keys =
                Stream.concat(Stream.of(name), Stream.ofNullable(kubeContext)).toList();
        return keys.stream()
                .flatMap(key -> Stream.ofNullable(all.get(key)))
                .findFirst()
                .orElseThrow(() -> RequestFailed.refused(prices + " has no prices for " + String.join(" or ", keys)
                        + ", only for " + String.join(", ", all.keySet()) + "."));
    }
}
