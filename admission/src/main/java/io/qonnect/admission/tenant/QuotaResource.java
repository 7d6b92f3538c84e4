package io.qonnect.admission.tenant;

import io.qonnect.kb.tenant.Tenant;
import java.util.Optional;

/** A resource that a quota can limit. */
public enum QuotaResource {
    Components("components", "components"),
    Cpu("cpu", "of CPU"),
    Memory("memory", "of memory"),
    Storage("storage", "of storage");

    private final String field;
    private final String suffix;

    QuotaResource(String field, String suffix) {
        this.field = field;
        this.suffix = suffix;
    }

    /** Returns the name of the limit under {@code spec.quota}, which is also its option of {@code set tenant}. */
    public String field() {
        return field;
    }

    /** Returns the tenant's limit; empty = it has none. */
    public Optional<Long> limit(Tenant tenant) {
        Tenant.Quota quota = tenant.quota();
        return switch (this) {
            case Components -> Optional.ofNullable(quota.components()).map(Integer::longValue);
            case Cpu -> Optional.ofNullable(quota.cpuMillis());
            case Memory -> Optional.ofNullable(quota.memoryBytes());
            case Storage -> Optional.ofNullable(quota.storageBytes());
        };
    }

    public long amount(QuotaUsage usage) {
        return switch (this) {
            case Components -> usage.components();
            case Cpu -> usage.cpuMillis();
            case Memory -> usage.memoryBytes();
            case Storage -> usage.storageBytes();
        };
    }

    public boolean isExceeded(Tenant tenant, QuotaUsage usage) {
        return limit(tenant).filter(limit -> amount(usage) > limit).isPresent();
    }

    /** Returns an amount as a document writes it, such as {@code 500m}. */
    public String text(long amount) {
        return switch (this) {
            case Components -> Long.toString(amount);
            case Cpu -> QuotaUsage.cpu(amount);
            case Memory, Storage -> QuotaUsage.memory(amount);
        };
    }

    /** Returns an amount with the name of the resource, such as {@code 500m of CPU} or {@code 2 CPUs}. */
    public String phrase(long amount) {
        if (this == Cpu && amount % 1000 == 0) {
            return text(amount) + (amount == 1000 ? " CPU" : " CPUs");
        }
        if (this == Components && amount == 1) {
            return "1 component";
        }
        return text(amount) + " " + suffix;
    }
}
