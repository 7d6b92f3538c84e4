package io.qonnect.cli.command.cluster;

import io.qonnect.cli.command.options.ArgumentParser;
import io.qonnect.cli.console.Console;
import io.qonnect.cli.console.ExitCode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.install.BundledCharts;
import io.qonnect.client.install.ChartValues;
import io.qonnect.client.kubectl.KubeContext;
import io.qonnect.client.text.DisplayFormatter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code install} and {@code join} run Helm. */
final class ReleaseOptions {
    @Option(
            names = "--kube-context",
            paramLabel = "NAME",
            description = "The cluster to install in, as kubectl names it.")
    @Nullable
    String kubeContext;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "Its kubeconfig, if that is not kubectl's usual one.")
    @Nullable
    String kubeconfig;

    @Option(
            names = "--registry",
            paramLabel = "HOST/PATH",
            description = "Where QONNECT's images are. Default: as at the installation, or as the release was built.")
    @Nullable
    String registry;

    @Option(names = "--values", paramLabel = "FILE", description = "Further values of the chart; repeatable.")
    List<String> files = new ArrayList<>();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A further value of the chart; repeatable.")
    List<String> settings = new ArrayList<>();

    @Option(names = "--dry-run", description = "Check, and print the chart's values. Change nothing.")
    boolean dryRun;

    @Option(names = "--timeout", paramLabel = "TIME", description = "How long pods may take to start; default 10m.")
    @Nullable
    String timeout;

    boolean namesCluster() {
        return kubeContext != null || kubeconfig != null;
    }

    void requireUnused() {
        if (dryRun || registry != null || timeout != null || !files.isEmpty() || !settings.isEmpty()) {
            throw RequestFailed.usage("--registry, --values, --set, --timeout and --dry-run go with --kube-context.");
        }
    }

    Duration timeout() {
        return ArgumentParser.parseDuration("--timeout", Objects.requireNonNullElse(timeout, "10m"));
    }

    static BundledCharts charts() throws IOException {
        return new BundledCharts(Path.of(System.getProperty("qonnect.home", ""), "charts"));
    }

    /** Returns the values that the options give. {@code images} has the names of the chart's images by the paths of their values. */
    ChartValues values(BundledCharts charts, Map<String, String> images) throws IOException {
        ChartValues values = new ChartValues();
        Optional.ofNullable(registry)
                .map(place -> place.replaceFirst("/*$", "/"))
                .ifPresent(place -> images.forEach((path, image) -> values.set(path + ".repository", place + image)));
        return values.merge(charts.valuesOf(Stream.concat(
                        files.stream().map(file -> "--values=" + file),
                        settings.stream().map(setting -> "--set=" + setting))
                .toList()));
    }

    /** Returns the options that name a cluster again. */
    String arguments(KubeContext cluster) {
        return " --kube-context " + SuggestedCommandFormatter.shellQuote(cluster.name())
                + (kubeconfig == null ? "" : " --kubeconfig " + SuggestedCommandFormatter.shellQuote(kubeconfig));
    }

    /** Prints the values in a dry run, and runs the steps otherwise. Their failure leaves the work half done, which the exit code must say. */
    int run(ChartValues values, Console console, Runnable steps) {
        if (dryRun) {
            console.raw(DisplayFormatter.yaml(values.json()));
            console.message("The checks have passed. Nothing was changed.");
            return ExitCode.OK;
        }
        try {
            steps.run();
            return ExitCode.OK;
        } catch (RequestFailed failed) {
            failed.sentences().forEach(console::message);
            throw RequestFailed.unknown("Not finished. What was done stays, and the command can be run again.");
        }
    }
}
