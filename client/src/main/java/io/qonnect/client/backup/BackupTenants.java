package io.qonnect.client.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.kb.tenant.Tenant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lays out the tenants in a backup's header. A release that knows only clusters, hosts, kinds and a quota of components,
 * CPU and memory refuses a whole backup for one other field. The header therefore lists every tenant in that basic form, and a
 * tenant that has more a second time, under a name that such a release ignores.
 */
final class BackupTenants {
    /** The whole document of a tenant, with its owner; null = it has none. */
    record Entry(JsonNode document, @Nullable String owner) {}

    private BackupTenants() {}

    static List<JsonNode> basic(List<Tenant> tenants) {
        return tenants.stream()
                .filter(tenant -> !tenant.namespace().equals(Tenant.DEFAULT))
                .<JsonNode>map(tenant -> TenantDocumentCodec.of(basicForm(tenant)))
                .toList();
    }

    static List<Entry> extended(List<Tenant> tenants) {
        return tenants.stream()
                .filter(tenant -> tenant.namespace().equals(Tenant.DEFAULT) || !tenant.equals(basicForm(tenant)))
                .map(tenant -> new Entry(TenantDocumentCodec.of(tenant), tenant.owner()))
                .toList();
    }

    /** Returns each tenant of the two lists once, in its fullest form. */
    static Collection<Entry> merge(List<JsonNode> basic, List<Entry> extended) {
        Map<String, Entry> byName = new TreeMap<>();
        Stream.concat(basic.stream().map(document -> new Entry(document, null)), extended.stream())
                .forEach(entry ->
                        byName.put(entry.document().at("/metadata/name").asText(), entry));
        return byName.values();
    }

    private static Tenant basicForm(Tenant tenant) {
        Tenant.Quota quota = tenant.quota();
        return Tenant.builder(tenant.namespace(), tenant.generation())
                .clusters(tenant.clusters())
                .hosts(tenant.hosts())
                .kinds(tenant.kinds())
                .quota(new Tenant.Quota(quota.components(), quota.cpuMillis(), quota.memoryBytes(), null, false, null))
                .build();
    }
}
