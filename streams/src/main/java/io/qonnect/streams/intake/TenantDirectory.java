package io.qonnect.streams.intake;

import io.qonnect.admission.tenant.TenantOwnershipCheck;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.record.AuthorNameSanitizer;
import io.qonnect.kb.record.ChangeHeaders;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import io.qonnect.streams.core.IncomingRecord;
import io.qonnect.streams.core.StreamEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the current {@link Tenant} of each namespace, which limits the clusters, host names and resources that its
 * applications may use.
 */
final class TenantDirectory {
    /**
     * Prefix of the state store keys of tenants: {@code tenant/namespace/generation}. The generation in the key keeps a
     * late write by the task's previous owner from overwriting newer limits, as for {@link IntakeCore#WISH}.
     */
    static final String KEY = "tenant/";

    private final Map<String, Tenant> tenants = new TreeMap<>();

    /**
     * Adds a tenant to the directory, unless a newer version of it is already there. If there are two versions, returns
     * the state store key of the older one, which the caller should delete.
     */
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
        return TenantResolver.of(tenants, namespace);
    }

    /**
     * Whether a namespace's current limits come from the given offset of {@code specs} or a later one. If so, the
     * record at that offset has been processed before.
     */
    boolean isSetSince(String namespace, long offset) {
        return TenantResolver.lastChange(tenants, namespace) >= offset;
    }

    /** Returns the offset in the topic {@code specs} of the newest accepted tenant; -1 = there is none. */
    long newest() {
        return tenants.values().stream().mapToLong(Tenant::generation).max().orElse(-1);
    }

    /** Returns the effects that accept the tenant of a record, or that refuse it because the tenant has another owner. */
    List<StreamEffect> admit(Tenant written, IncomingRecord record) {
        if (TenantResolver.generation(tenants, written.namespace()) >= written.generation()) {
            return List.of(); // the record is being reprocessed after a restart, and was already handled
        }
        ChangeHeaders writer = record.change();
        return TenantOwnershipCheck.conflict(tenants, written.namespace(), writer)
                .map(conflict -> RejectedRecordReporter.of(record, null, List.of(conflict)))
                .orElseGet(() -> accept(written.ownedBy(writer.owner()), writer.author()));
    }

    private List<StreamEffect> accept(Tenant tenant, @Nullable String author) {
        List<StreamEffect> effects = new ArrayList<>(
                List.of(new StreamEffect.PublishTenant(tenant), new StreamEffect.StoreValue(key(tenant), tenant)));
        restore(tenant).ifPresent(older -> effects.add(new StreamEffect.StoreValue(older, null)));
        String message = "The limits of "
                + (tenant.namespace().equals(Tenant.DEFAULT)
                        ? "the default tenant"
                        : "the namespace " + tenant.namespace())
                + " are " + (tenant.deleted() ? "removed" : "set") + AuthorNameSanitizer.by(author) + ".";
        effects.add(new StreamEffect.EmitEvent(
                Severity.Normal, EventReasons.TENANT_CHANGED, null, null, message, author, null));
        return effects;
    }

    /** Publishes every tenant again, since a crash may have lost a record. */
    List<StreamEffect> publishAll() {
        return tenants.values().stream()
                .<StreamEffect>map(StreamEffect.PublishTenant::new)
                .toList();
    }
}
