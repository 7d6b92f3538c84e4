package io.qonnect.kb.tenant;

import io.qonnect.kb.application.Application;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Record of the topic {@code tenants}: the limits of a namespace. For each key, readers keep the record with the
 * highest generation.
 *
 * @param generation offset in {@code specs} of the accepted record
 * @param deleted true = the namespace has no limits any more. Such a record is kept, so that it overrides older records
 * @param clusters the clusters that the tenant's components may use; empty = all
 * @param hosts the host names that the tenant may serve; {@code *.example.org} matches all subdomains. Empty = none
 * @param kinds custom kinds that the tenant may use beyond those that are known to be harmless, as {@code Kind.group}
 */
public record Tenant(
        String namespace,
        long generation,
        boolean deleted,
        List<String> clusters,
        List<String> hosts,
        List<String> kinds,
        Quota quota) {
    /**
     * The limits on the total requests of all applications of a tenant. Null = no limit.
     *
     * @param cpuMillis thousandths of a core
     */
    public record Quota(
            @Nullable Integer components,
            @Nullable Long cpuMillis,
            @Nullable Long memoryBytes) {
        public static final Quota NONE = new Quota(null, null, null);
    }

    public Tenant {
        clusters = List.copyOf(clusters);
        hosts = List.copyOf(hosts);
        kinds = List.copyOf(kinds);
    }

    /**
     * Whether the tenant may serve a host name. For a wildcard, the tenant must be allowed every name that the wildcard
     * matches.
     */
    public boolean hasHost(String host) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        return hosts.stream()
                .anyMatch(own -> own.startsWith("*.") ? name.endsWith(own.substring(1)) : name.equals(own));
    }

    /** Returns the application with each component's cluster affinity narrowed to the clusters that the tenant may use. */
    public Application restrictToClusters(Application application) {
        return new Application(application.key(), new ClusterLimit(clusters).applyTo(application.spec()));
    }
}
