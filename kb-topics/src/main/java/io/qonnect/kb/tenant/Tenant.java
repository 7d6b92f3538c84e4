package io.qonnect.kb.tenant;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.builder.RecordStyle;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Record of the topic {@code tenants}: the limits of a namespace. For each key, readers keep the record with the
 * highest generation.
 *
 * @param namespace the namespace, or {@link #DEFAULT}
 * @param generation offset in {@code specs} of the accepted record
 * @param deleted true = the namespace has no tenant of its own any more. Such a record is kept, so that it overrides older records
 * @param clusters the clusters that the tenant's components may use; empty = all
 * @param hosts the host names that the tenant may serve; {@code *.example.org} matches all subdomains. Empty = none
 * @param kinds custom kinds that the tenant may use beyond those that are known to be harmless, as {@code Kind.group}
 * @param allow the names that the tenant may use beyond the built-in lists, by {@link Allowance#field}
 * @param owner the only writer of the tenant, such as the hub that holds it as a resource; null = anybody may write it
 * @param inherited true = these are the limits of the default tenant, as {@link TenantResolver} applies them to a
 *     namespace. No stored record has this flag
 * @param restricted whether pods must meet the Pod Security profile "restricted", and not only "baseline"
 */
@Value.Builder
@RecordStyle
public record Tenant(
        String namespace,
        long generation,
        boolean deleted,
        List<String> clusters,
        List<String> hosts,
        List<String> kinds,
        Quota quota,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> allow,
        @Nullable String owner,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean inherited,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean restricted) {
    /**
     * The name of the tenant that limits every namespace without one of its own. A resource may have this name, and no
     * namespace can, because of the dot.
     */
    public static final String DEFAULT = "default.tenant";

    /**
     * The limits on the total requests of all applications of a tenant. Null = no limit.
     *
     * @param cpuMillis thousandths of a core
     * @param enforced whether the agents also enforce the quota where pods start
     * @param rolloutPercent the room for roll-outs that an enforced quota leaves; null = the default
     */
    public record Quota(
            @Nullable Integer components,
            @Nullable Long cpuMillis,
            @Nullable Long memoryBytes,
            @Nullable Long storageBytes,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean enforced,
            @Nullable Integer rolloutPercent) {
        public static final Quota NONE = new Quota(null, null, null, null, false, null);
    }

    public Tenant {
        clusters = List.copyOf(clusters);
        hosts = List.copyOf(hosts);
        kinds = List.copyOf(kinds);
        Map<String, List<String>> lists = new TreeMap<>();
        if (allow != null) {
            allow.forEach((field, names) -> lists.put(field, List.copyOf(names)));
        }
        lists.values().removeIf(List::isEmpty);
        allow = Collections.unmodifiableMap(lists);
    }

    /** Returns a builder for a tenant without limits. */
    public static TenantBuilder builder(String namespace, long generation) {
        return new TenantBuilder()
                .namespace(namespace)
                .generation(generation)
                .deleted(false)
                .clusters(List.of())
                .hosts(List.of())
                .kinds(List.of())
                .quota(Quota.NONE)
                .allow(Map.of())
                .inherited(false)
                .restricted(false);
    }

    /** Whether the operator has allowed a name for this tenant. The built-in lists are not consulted. */
    public boolean allows(Allowance list, String name) {
        return Allowance.matches(allowed(list), name);
    }

    /** Returns the names and patterns that the operator has added to a list. */
    public List<String> allowed(Allowance list) {
        return allow.getOrDefault(list.field(), List.of());
    }

    /** Returns the name under which an operator has written these limits: the namespace, or {@link #DEFAULT}. */
    public String declaredName() {
        return inherited ? DEFAULT : namespace;
    }

    /** Whether another tenant has the same limits, whoever has written them and when. */
    public boolean hasLimitsOf(Tenant other) {
        return clusters.equals(other.clusters)
                && hosts.equals(other.hosts)
                && kinds.equals(other.kinds)
                && quota.equals(other.quota)
                && restricted == other.restricted
                && allow.equals(other.allow);
    }

    public Tenant ownedBy(@Nullable String writer) {
        return new Tenant(
                namespace, generation, deleted, clusters, hosts, kinds, quota, allow, writer, inherited, restricted);
    }

    Tenant inheritedBy(String heir) {
        return new Tenant(heir, generation, deleted, clusters, hosts, kinds, quota, allow, owner, true, restricted);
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
