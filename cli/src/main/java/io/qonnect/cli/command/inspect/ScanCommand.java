package io.qonnect.cli.command.inspect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.cli.command.base.BaseCommand;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.cli.page.ScanFormatter;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.analysis.scan.ScanPlanner;
import io.qonnect.client.analysis.scan.ScanReport;
import io.qonnect.client.analysis.scan.ScannedCluster;
import io.qonnect.client.changes.input.NodePriceFile;
import io.qonnect.client.kubectl.KubeContext;
import io.qonnect.client.kubectl.KubectlLister;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.record.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "scan",
        header = "Show what your workloads cost, without installing anything",
        description = {
            "Shows what the workloads in your clusters cost and emit, what pins them, and where they would do better.",
            "Needs only kubectl. Changes no cluster, and reads no Secret or ConfigMap."
        },
        footer = {
            "",
            "Examples:",
            "  qonnect scan",
            "  qonnect scan --kube-context eks --kube-context gke --prices prices.yaml"
        })
public final class ScanCommand extends BaseCommand {
    @Option(
            names = "--kube-context",
            paramLabel = "NAME",
            description = "A cluster to read; repeatable. Default: all contexts.")
    List<String> contexts = new ArrayList<>();

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "The kubeconfig, if that is not kubectl's usual one.")
    @Nullable
    String kubeconfig;

    @Option(
            names = "--prices",
            paramLabel = "FILE",
            description = "Prices by instance type. A file that does not exist is written, for you to fill in.")
    @Nullable
    Path prices;

    @Option(
            names = "--by",
            paramLabel = "GOAL",
            description = "What to lower: ${COMPLETION-CANDIDATES}. Default: cost, if prices can be compared.")
    ScanReport.@Nullable Goal goal;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "text",
            description = "One of ${COMPLETION-CANDIDATES}; default ${DEFAULT-VALUE}.")
    Output output = Output.text;

    enum Output {
        text,
        json
    }

    @Override
    public Integer call() {
        Map<String, Map<String, String>> known =
                prices != null && Files.exists(prices) ? NodePriceFile.read(prices) : Map.of();
        List<String> gaps = new ArrayList<>();
        List<ScannedCluster> clusters = read(gaps);
        if (clusters.isEmpty()) {
            throw RequestFailed.notAccepted(
                    Stream.concat(Stream.of("No context shows nodes or workloads."), gaps.stream())
                            .toList());
        }
        ScanReport report = ScanPlanner.plan(clusters, known, goal, Instant.now());
        console()
                .raw(
                        output == Output.json
                                ? DisplayFormatter.json(Json.mapper()
                                        .<ObjectNode>valueToTree(report)
                                        .putPOJO("gaps", gaps))
                                : ScanFormatter.text(report));
        gaps.forEach(console()::message);
        askForPrices(clusters, known);
        console().suggestNext("install NAME --kube-context CONTEXT");
        return ExitCode.OK;
    }

    private List<ScannedCluster> read(List<String> gaps) {
        List<String> names = contexts.isEmpty()
                ? KubeContext.names(kubeconfig)
                : contexts.stream().distinct().toList();
        console().message("Reading " + DisplayFormatter.plain(String.join(", ", names)));
        List<ScannedCluster> clusters = new ArrayList<>();
        for (String name : names) {
            KubectlLister lister = new KubectlLister(KubeContext.of(name, kubeconfig));
            ScannedCluster cluster = new ScannedCluster(name, lister);
            gaps.addAll(lister.gaps());
            Optional<ScannedCluster> same =
                    clusters.stream().filter(cluster::isSameAs).findFirst();
            if (same.isPresent()) {
                gaps.add(name + " is left out: it is the same cluster as "
                        + same.get().name() + ".");
            } else if (!cluster.isEmpty()) {
                clusters.add(cluster);
            }
        }
        return clusters;
    }

    private void askForPrices(List<ScannedCluster> clusters, Map<String, Map<String, String>> known) {
        Map<String, List<String>> missing = new LinkedHashMap<>();
        clusters.forEach(cluster -> missing.put(
                cluster.name(),
                cluster.priceKeys().stream()
                        .filter(key ->
                                !known.getOrDefault(cluster.name(), Map.of()).containsKey(key))
                        .toList()));
        if (prices == null) {
            console().message("To compare cost, add --prices prices.yaml, which writes a file for you to fill in.");
        } else if (Files.exists(prices)) {
            missing.values().removeIf(List::isEmpty);
            missing.forEach((cluster, types) -> console()
                    .message(prices + " has no price of its own for " + String.join(", ", types) + " in " + cluster
                            + "."));
        } else {
            try {
                Files.writeString(prices, NodePriceFile.template(missing), StandardOpenOption.CREATE_NEW);
            } catch (IOException failed) {
                throw RequestFailed.notAccepted(prices + " cannot be written. Name a file in a folder of yours.");
            }
            console().message("Fill in " + prices + ", and scan again. `install` and `join` take the same file.");
        }
    }
}
