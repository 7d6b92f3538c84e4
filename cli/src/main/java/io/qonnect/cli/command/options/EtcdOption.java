package io.qonnect.cli.command.options;

import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.client.context.FederationContext;
import io.qonnect.client.etcd.EtcdHttpClient;
import io.qonnect.client.etcd.EtcdInspector;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The option {@code --etcd}, for commands that show the current leader. Kafka shows only who led last; etcd knows who
 * holds the leader lease now.
 */
public final class EtcdOption {
    @Option(
            names = "--etcd",
            paramLabel = "URL",
            split = ",",
            description = "Endpoints of etcd, which elects the lead (default: the context's). Credentials: "
                    + "$QONNECT_ETCD_CA, _CERT, _KEY, _USER and _PASSWORD_FILE.")
    List<String> configuredEndpoints = List.of();

    /** Inspects every known member of etcd. */
    public List<DiagnosisInput.Etcd> members(ConnectionOptions connection, String systemId) {
        if (connection.isServed()) {
            return List.of();
        }
        List<String> endpoints = configuredEndpoints.isEmpty() && connection.isContext()
                ? connection.context().etcdEndpoints()
                : configuredEndpoints.stream()
                        .map(FederationContext::withScheme)
                        .toList();
        return endpoints.stream()
                .map(endpoint -> EtcdInspector.inspect(
                        configuredEndpoints.isEmpty()
                                ? new EtcdHttpClient(endpoint)
                                : EtcdHttpClient.of(System.getenv(), endpoint),
                        systemId))
                .toList();
    }

    /** The epoch of the leader that holds the lease; 0 = nobody holds it, null = no member answers. */
    public static @Nullable Long leaseEpoch(List<DiagnosisInput.Etcd> members) {
        return members.stream()
                .filter(member -> member.fault() == null)
                .map(DiagnosisInput.Etcd::epoch)
                .findFirst()
                .orElse(null);
    }

    /** Explains why the present leader is not known. */
    public static String whyUnknown(List<DiagnosisInput.Etcd> members) {
        return members.isEmpty()
                ? "give it with --etcd URL"
                : members.stream()
                        .map(member -> member.endpoint() + " does not answer: " + member.fault())
                        .collect(Collectors.joining("; "));
    }
}
