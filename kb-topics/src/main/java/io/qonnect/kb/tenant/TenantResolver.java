package io.qonnect.kb.tenant;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which tenant limits a namespace: its own, or else the default tenant. Every method takes the newest record of
 * each key of the topic {@code tenants}, including the deleted ones.
 */
public final class TenantResolver {
    private TenantResolver() {}

    /**
     * Returns the limits of a namespace; empty = it has none. The default tenant is returned under the name of the
     * namespace, since each namespace gets the whole quota.
     */
    public static Optional<Tenant> of(Map<String, Tenant> records, String namespace) {
        return declared(records, namespace)
                .or(() -> declared(records, Tenant.DEFAULT).map(tenant -> tenant.inheritedBy(namespace)));
    }

    /** Returns the tenant that was written under exactly this name, which may be {@link Tenant#DEFAULT}. */
    public static Optional<Tenant> declared(Map<String, Tenant> records, String name) {
        return Optional.ofNullable(records.get(name)).filter(tenant -> !tenant.deleted());
    }

    /** Returns the tenants that were written and not deleted, including the default tenant. */
    public static Stream<Tenant> allDeclared(Map<String, Tenant> records) {
        return records.values().stream().filter(tenant -> !tenant.deleted());
    }

    /** Returns the offset in {@code specs} of the last record that changed a namespace's limits; -1 = there is none. */
    public static long lastChange(Map<String, Tenant> records, String namespace) {
        long own = generation(records, namespace);
        return declared(records, namespace).isPresent() ? own : Math.max(own, generation(records, Tenant.DEFAULT));
    }

    /** Returns the generation of the record under exactly this name, even of a deletion; -1 = there is none. */
    public static long generation(Map<String, Tenant> records, String name) {
        Tenant tenant = records.get(name);
        return tenant == null ? -1 : tenant.generation();
    }
}
