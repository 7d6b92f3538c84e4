package io.qonnect.gateway.hub;

import io.qonnect.connections.EnvironmentReader;
import io.qonnect.telemetry.ListenAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The settings for mirroring the Application resources of a Kubernetes cluster (the hub) to Kafka.
 *
 * @param owner the name by which the hub cluster owns applications
 * @param kubeconfig the hub cluster's kubeconfig; null = the gateway runs in the hub cluster
 * @param namesUsers whether the hub guards the annotation {@link ChangeAuthor#NOTE}, so that it can be trusted
 * @param webhook null = the gateway serves no validating webhook
 */
public record HubSettings(
        String owner,
        @Nullable Path kubeconfig,
        String leaseNamespace,
        boolean namesUsers,
        @Nullable Webhook webhook) {
    public static final String NAME = "QONNECT_HUB_NAME";
    public static final String KUBECONFIG = "QONNECT_HUB_KUBECONFIG";
    public static final String LEASE_NAMESPACE = "QONNECT_HUB_LEASE_NAMESPACE";
    public static final String AUTHOR = "QONNECT_HUB_AUTHOR";
    public static final String WEBHOOK_ADDRESS = "QONNECT_HUB_WEBHOOK_ADDRESS";
    public static final String WEBHOOK_TLS = "QONNECT_HUB_WEBHOOK_TLS";

    /** Where the webhook listens, and the folder with its {@code tls.crt} and {@code tls.key}. */
    public record Webhook(InetSocketAddress address, Path tls) {}

    /**
     * Reads the settings from the environment, and adds a message to {@code problems} for each invalid setting. Returns
     * empty if no hub is configured.
     */
    public static Optional<HubSettings> of(Map<String, String> environment, List<String> problems) {
        EnvironmentReader reader = new EnvironmentReader(environment, problems);
        return reader.optional(NAME)
                .map(set -> new HubSettings(
                        "hub/" + reader.dnsLabel(NAME).orElse(""),
                        reader.path(KUBECONFIG).orElse(null),
                        reader.dnsLabel(LEASE_NAMESPACE).orElse("default"),
                        reader.parse(
                                        AUTHOR,
                                        "user or manager",
                                        text -> Optional.of(text).filter(Set.of("user", "manager")::contains))
                                .equals(Optional.of("user")),
                        reader.optional(WEBHOOK_ADDRESS)
                                .flatMap(address -> webhook(reader))
                                .orElse(null)));
    }

    public ChangeAuthor author() {
        return new ChangeAuthor(owner, namesUsers);
    }

    private static Optional<Webhook> webhook(EnvironmentReader reader) {
        Optional<InetSocketAddress> address = reader.parse(
                WEBHOOK_ADDRESS,
                ListenAddress.FORM,
                text -> ListenAddress.parse(text).filter(parsed -> !parsed.isUnresolved()));
        Optional<Path> tls = reader.required(
                        WEBHOOK_TLS, "a folder with tls.crt and tls.key, because API servers call webhooks only by TLS")
                .flatMap(set -> reader.path(WEBHOOK_TLS));
        return address.flatMap(at -> tls.map(folder -> new Webhook(at, folder)));
    }
}
