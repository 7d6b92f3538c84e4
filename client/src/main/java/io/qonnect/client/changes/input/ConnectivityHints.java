package io.qonnect.client.changes.input;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.LinkObjectKind;
import io.qonnect.kb.link.LoadBalancerSettings;
import io.qonnect.kb.link.ServiceExposureMode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Advice on the connectivity settings of a cluster, shared by {@code join}, {@code set} and {@code doctor}. */
public final class ConnectivityHints {
    private static final String AWS = "service.beta.kubernetes.io/aws-load-balancer-";

    private ConnectivityHints() {}

    /**
     * Returns a warning that anybody can reach a cluster's load balancers; empty = the cluster has no load balancers,
     * or only restricted or internal ones.
     */
    public static Optional<Warning> warning(ClusterRegistration cluster, SuggestedCommandFormatter commands) {
        Connectivity declared = cluster.connectivityOrNone();
        LoadBalancerSettings settings = declared.loadBalancerOrNone();
        boolean limited = settings.limitsSources() || isInternal(settings);
        return declared.effectiveDriver() != ConnectivityDriverType.SERVICE
                        || declared.expose() != ServiceExposureMode.LOAD_BALANCER
                        || limited
                ? Optional.empty()
                : Optional.of(WarningCode.BALANCERS_OPEN.of(
                        cluster.name(),
                        commands.of("set cluster " + cluster.name() + " " + ClusterConnectivityEditor.SOURCE_RANGES
                                + "=CIDR,CIDR")));
    }

    /**
     * Returns whether the settings request an internal load balancer. Cloud providers differ, so this looks for the
     * word "internal" in the load balancer class, in annotation values, and in the keys of annotations that are set to
     * "true".
     */
    private static boolean isInternal(LoadBalancerSettings settings) {
        // only AWS's Load Balancer Controller reads the scheme; a Service that does not ask for it may get a public
        // Classic Load Balancer
        boolean readsScheme = settings.className() != null
                || Set.of("external", "nlb-ip").contains(settings.annotations().getOrDefault(AWS + "type", ""));
        Stream<String> words = settings.annotations().entrySet().stream()
                .filter(annotation -> readsScheme || !annotation.getKey().equals(AWS + "scheme"))
                .map(annotation -> annotation.getValue().equals("true") ? annotation.getKey() : annotation.getValue());
        return Stream.concat(words, Stream.ofNullable(settings.className()))
                .anyMatch(word -> word.toLowerCase(Locale.ROOT).contains("internal"));
    }

    /**
     * Returns a sentence that names the custom resource definitions that must be installed for a driver; empty = none
     * is missing.
     *
     * @param api what the cluster serves; null = its agent has not reported yet
     */
    public static Optional<String> definitions(Connectivity declared, @Nullable ServedApi api) {
        ConnectivityDriverType driver = declared.effectiveDriver();
        List<String> needed = driver.kinds().stream()
                .filter(kind -> api == null || !serves(api, kind))
                .flatMap(kind -> kind.definedBy().map(source -> kind.kind() + " from " + source).stream())
                .toList();
        return needed.isEmpty()
                ? Optional.empty()
                : Optional.of("The driver " + driver.id() + " needs the definition of " + String.join(" and ", needed)
                        + " in the cluster; see docs/reference/networking.md#drivers.");
    }

    /** Returns whether a cluster serves a kind that a driver writes. GKE has its own kind in place of ServiceExport. */
    public static boolean serves(ServedApi api, LinkObjectKind kind) {
        return api.serves(kind.apiVersion(), kind.kind())
                || (kind == LinkObjectKind.SERVICE_EXPORT && serves(api, LinkObjectKind.GKE_SERVICE_EXPORT));
    }
}
