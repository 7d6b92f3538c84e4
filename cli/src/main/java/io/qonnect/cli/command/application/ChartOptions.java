package io.qonnect.cli.command.application;

import io.qonnect.cli.command.options.ConnectionOptions;
import io.qonnect.cli.remote.GatewayClient;
import io.qonnect.cli.remote.GatewayQueries;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.changes.input.helm.HelmTargetCluster;
import io.qonnect.client.store.ViewTopic;
import io.qonnect.kb.application.manifest.SecretValueRedactor;
import io.qonnect.kb.problem.SafeText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of {@code publish} that are passed to Helm, under Helm's own names. */
final class ChartOptions {
    @Option(names = "--values", paramLabel = "FILE", description = "For a chart: a file of values; repeatable.")
    List<Path> values = new ArrayList<>();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "For a chart: a value; repeatable.")
    List<String> settings = new ArrayList<>();

    @Option(
            names = "--kube-version",
            paramLabel = "VERSION",
            description = "For a chart: the version of Kubernetes. Default: the oldest among the members.")
    @Nullable
    String kubeVersion;

    @Option(
            names = {"-a", "--api-versions"},
            split = ",",
            paramLabel = "GROUP/VERSION[/KIND]",
            description = "For a chart: what is served besides the kinds that QONNECT accepts; repeatable."
                    + " Default: what all members serve.")
    List<String> apiVersions = new ArrayList<>();

    private boolean rendered;

    boolean isRendered() {
        return rendered;
    }

    /** Whether options are given although no chart was rendered. */
    boolean isUnused() {
        return isAnySet() && !rendered;
    }

    boolean isAnySet() {
        return kubeVersion != null || !values.isEmpty() || !settings.isEmpty() || !apiVersions.isEmpty();
    }

    /** Returns the usage error for Helm options that were given although the input is not a chart. */
    RequestFailed withoutChart() {
        String optionName =
                values.isEmpty() && settings.isEmpty() ? "--kube-version and --api-versions" : "--values and --set";
        return RequestFailed.usage(optionName + " are for charts of Helm, and -f names none.");
    }

    /**
     * Returns the options as arguments of a suggested command. The values of Secrets are left out, because the command
     * may end up in a log.
     */
    List<String> toArguments(SecretValueRedactor secrets) {
        List<String> words = new ArrayList<>();
        values.forEach(
                file -> words.addAll(List.of("--values", SuggestedCommandFormatter.shellQuote(file.toString()))));
        settings.forEach(setting -> words.addAll(List.of("--set", shellArgument(setting, secrets))));
        if (kubeVersion != null) {
            words.addAll(List.of("--kube-version", SuggestedCommandFormatter.shellQuote(kubeVersion)));
        }
        if (!apiVersions.isEmpty()) {
            words.addAll(
                    List.of("--api-versions", SuggestedCommandFormatter.shellQuote(String.join(",", apiVersions))));
        }
        return words;
    }

    /**
     * Returns a setting as a shell argument, with a shell variable in place of each secret value. The shell refuses to
     * run the command if such a variable is unset.
     */
    private static String shellArgument(String setting, SecretValueRedactor secrets) {
        List<String> pairs = List.of(setting.split("(?<!\\\\),", -1));
        Predicate<String> isSecret = pair ->
                secrets.matchesSecret(pair.substring(pair.indexOf('=') + 1).replace("\\", ""));
        if (pairs.stream().noneMatch(isSecret)) {
            return SuggestedCommandFormatter.shellQuote(setting);
        }
        return pairs.stream()
                .map(pair -> isSecret.test(pair) ? withVariable(pair) : SuggestedCommandFormatter.shellQuote(pair))
                .collect(Collectors.joining(","));
    }

    private static String withVariable(String pair) {
        String key = pair.substring(0, pair.indexOf('=') + 1);
        String variable = "SET_" + key.replace("=", "").replaceAll("\\W", "_").toUpperCase(Locale.ROOT);
        return SuggestedCommandFormatter.shellQuote(key) + "\"${" + variable + ":?}\"";
    }

    /**
     * Returns the cluster that charts are rendered for.
     *
     * @param connection null = Kafka must not be used
     * @param stated applies what the document states, which these options override
     */
    HelmTargetCluster target(
            @Nullable ConnectionOptions connection,
            String namespace,
            List<String> tiers,
            List<String> clusters,
            UnaryOperator<HelmTargetCluster> stated) {
        rendered = true;
        if (kubeVersion != null && !HelmTargetCluster.isVersion(kubeVersion)) {
            throw RequestFailed.usage("--kube-version is " + SafeText.quoted(kubeVersion)
                    + "; it must be a version such as 1.33 or v1.33.4.");
        }
        apiVersions.stream()
                .filter(entry -> !HelmTargetCluster.isApiVersion(entry))
                .findFirst()
                .ifPresent(entry -> {
                    throw RequestFailed.usage("--api-versions has " + SafeText.quoted(entry)
                            + "; write such as monitoring.coreos.com/v1 or monitoring.coreos.com/v1/ServiceMonitor.");
                });
        return stated.apply(reported(connection, namespace, tiers, clusters)).overriddenBy(kubeVersion, apiVersions);
    }

    private HelmTargetCluster reported(
            @Nullable ConnectionOptions connection, String namespace, List<String> tiers, List<String> clusters) {
        if (connection == null || (kubeVersion != null && !apiVersions.isEmpty())) {
            return HelmTargetCluster.withoutMembers(List.of());
        }
        Optional<GatewayClient> gateway = connection.gateway();
        if (gateway.isPresent()) {
            return GatewayQueries.chartTarget(gateway.get(), namespace, tiers, clusters);
        }
        return connection
                .viewIfAllowed(ViewTopic.Clusters, ViewTopic.Reports)
                .map(view -> HelmTargetCluster.of(view, tiers, clusters))
                .orElseGet(
                        () -> HelmTargetCluster.withoutMembers(List.of("This Kafka user may not read what the members"
                                + " serve. Tell the chart with --kube-version and --api-versions.")));
    }
}
