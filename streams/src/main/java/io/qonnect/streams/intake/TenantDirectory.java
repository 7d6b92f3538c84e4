package io.qonnect.streams.intake;

import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.record.Author;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.streams.core.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The tenants that the Intake stage has accepted. */
final class TenantDirectory {
    /**
     * Prefix of the state keys of tenants, followed by namespace and generation. The generation in the key keeps a
     * disconnected instance from overwriting a newer tenant with an old one, as for {@link IntakeCore#WISH}.
     */
    static final String KEY = "tenant/";

    private final Map<String, Tenant> tenants = new TreeMap<>();

    /** Restores a tenant. Returns the state key of an older version that is no longer needed. */
    Optional<String> restore(Tenant tenant) {
        Tenant other = tenants.get(tenant.namespace());
        if (other != null && other.generation() > tenant.generation()) {
            return Optional.of(key(tenant));
        }
        return Optional.ofNullable(tenants.put(tenant.namespace(), tenant)).map(TenantDirectory::key);
    }

    private static String key(Tenant tenant) {
        return KEY + tenant.namespace() + "/" + tenant.generation();
    }

    /** Returns the limits of a namespace; empty = it has none. */
    Optional<Tenant> of(String namespace) {
        return Optional.ofNullable(tenants.get(namespace)).filter(tenant -> !tenant.deleted());
    }

    /** Whether the tenant of a namespace was set by a record at or after an offset. */
    boolean isSetSince(String namespace, long offset) {
        Tenant tenant = tenants.get(namespace);
        return tenant != null && tenant.generation() >= offset;
    }

    /** Returns the highest generation; -1 = none. */
    long newest() {
        return tenants.values().stream().mapToLong(Tenant::generation).max().orElse(-1);
    }

    List<Effect> accept(Tenant tenant, @Nullable String author) {
        if (isSetSince(tenant.namespace(), tenant.generation())) {
            return List.of(); // the record is being reprocessed after a restart, and was already handled
        }
        List<Effect> effects =
                new ArrayList<>(List.of(new Effect.PublishTenant(tenant), new Effect.StoreValue(key(tenant), tenant)));
        restore(tenant).ifPresent(older -> effects.add(new Effect.StoreValue(older, null)));
        String message = "The limits of the namespace " + tenant.namespace() + " are "
                + (tenant.deleted() ? "removed" : "set") + Author.by(author) + ".";
        effects.add(new Effect.EmitEvent(Severity.Normal, EventReasons.TENANT_CHANGED, null, null, message, author));
        return effects;
    }

    /** Publishes every tenant again, since a crash may have lost a record. */
    List<Effect> publishAll() {
        return tenants.values().stream().<Effect>map(Effect.PublishTenant::new).toList();
    }
}
