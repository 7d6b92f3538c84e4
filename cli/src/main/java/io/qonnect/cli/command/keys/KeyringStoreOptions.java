package io.qonnect.cli.command.keys;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.keys.FileKeyringStore;
import io.qonnect.client.keys.KeyringEditor;
import io.qonnect.client.keys.KeyringStore;
import io.qonnect.client.keys.kubernetes.KubectlSecretClient;
import io.qonnect.client.keys.kubernetes.SecretKeyringStore;
import io.qonnect.client.keys.kubernetes.ServiceAccountSecretClient;
import io.qonnect.client.process.Program;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that say where the private keys are: in a file, or in a Kubernetes Secret. */
final class KeyringStoreOptions {
    private static final Pattern SECRET_NAME = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?");

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "The file with the keys, which QONNECT_KEYS_FILE names to leads and Streams.")
    @Nullable
    Path file;

    @Option(
            names = "--secret",
            paramLabel = "NAME",
            description = "The Kubernetes Secret with the keys, such as qonnect-keys. Needs kubectl.")
    @Nullable
    String secret;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "The namespace of the Secret (default: kubectl's).")
    @Nullable
    String namespace;

    @Option(
            names = "--kube-context",
            paramLabel = "NAME",
            description = "The context of kubectl in which the Secret is.")
    @Nullable
    String kubeContext;

    @Option(names = "--kubeconfig", paramLabel = "FILE", description = "The kubeconfig for kubectl.")
    @Nullable
    String kubeconfig;

    @Option(
            names = "--service-account",
            paramLabel = "FOLDER",
            description =
                    "In a pod: reach the Secret with the token, ca.crt and namespace in this folder, without kubectl.")
    @Nullable
    Path serviceAccount;

    /** Returns an editor for the place that the options name, which they must. */
    KeyringEditor editor() {
        return new KeyringEditor(store().orElseThrow(
                        () -> RequestFailed.usage("Say where the keys are, with --file FILE or --secret NAME.")));
    }

    /** Returns the place that the options name; empty = they name none. */
    Optional<KeyringStore> store() {
        List<String> kubectl = kubectlOptions();
        if (secret == null) {
            if (!kubectl.isEmpty() || serviceAccount != null) {
                throw RequestFailed.usage(
                        "--namespace, --kube-context, --kubeconfig and --service-account go with --secret.");
            }
            return Optional.ofNullable(file).map(named -> fileStore("--file", named));
        }
        if (file != null) {
            throw RequestFailed.usage(
                    "Give --file or --secret, not both. `keys import` and `keys export` copy between them.");
        }
        if (!SECRET_NAME.matcher(secret).matches()) {
            throw RequestFailed.usage(
                    "--secret must be the name of a Secret: lower-case letters, digits, dots and hyphens.");
        }
        if (serviceAccount == null) {
            return Optional.of(new SecretKeyringStore(new KubectlSecretClient(Program.KUBECTL.with(kubectl)), secret));
        }
        if (!kubectl.isEmpty()) {
            throw RequestFailed.usage(
                    "--service-account reaches only the pod's own namespace. Leave out --namespace, --kube-context and --kubeconfig.");
        }
        return Optional.of(
                new SecretKeyringStore(new ServiceAccountSecretClient(serviceAccount, System.getenv()), secret));
    }

    private List<String> kubectlOptions() {
        return Stream.of(
                        option("--namespace=", namespace),
                        option("--context=", kubeContext),
                        option("--kubeconfig=", kubeconfig))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> option(String name, @Nullable String value) {
        return Optional.ofNullable(value).map(given -> name + given);
    }

    /** Returns the options as they were given, for a suggested command. */
    String text() {
        return Stream.of(
                        option("--file ", quoted(file)),
                        option("--secret ", secret),
                        option("--namespace ", quoted(namespace)),
                        option("--kube-context ", quoted(kubeContext)),
                        option("--kubeconfig ", quoted(kubeconfig)))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" "));
    }

    private static @Nullable String quoted(@Nullable Object value) {
        return value == null ? null : SuggestedCommandFormatter.shellQuote(value.toString());
    }

    /** Returns the command that saves a copy of the keys. */
    String exportCommand() {
        return SuggestedCommandFormatter.PROGRAM + " keys export " + text() + " --to keys-backup.json";
    }

    static KeyringStore fileStore(String option, Path file) {
        if (file.toString().equals("-")) {
            throw RequestFailed.usage(
                    option + " must name a file. Private keys do not pass through standard input or output.");
        }
        return new FileKeyringStore(file);
    }
}
