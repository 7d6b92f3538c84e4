package io.qonnect.kb.command;

import io.qonnect.kb.name.DnsLabel;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tells a cluster's agent to enforce the quota of a tenant, as a record of the topic {@code commands.<cluster>}. The
 * agent derives the amounts for what is placed from its commands, so that they are never behind a command. The
 * tenant's totals serve only as the share of pods that cannot be counted. A tombstone ends the enforcement.
 *
 * @param rolloutPercent the room for roll-outs, as a share of each workload's pods
 * @param cpuMillis the tenant's total of CPU; null = no limit, as for the other totals
 */
public record QuotaPolicy(
        String namespace,
        int rolloutPercent,
        @Nullable Long cpuMillis,
        @Nullable Long memoryBytes,
        @Nullable Long storageBytes) {
    /** Prefix of the record's key, followed by the namespace. */
    public static final String KEY = "quota:";

    /** The name of the ResourceQuota and the LimitRange that the agent keeps in a tenant's namespace. */
    public static final String OBJECT_NAME = "qonnect-tenant";

    /** The ClusterRole with the agent's rights to these objects. The role also owns the objects. */
    public static final String ROLE = "qonnect-agent-quotas";

    /** The room of a tenant that names none, which equals a Deployment's default {@code maxSurge}. */
    public static final int DEFAULT_ROLLOUT_PERCENT = 25;

    /** Returns the namespace that a key of a command topic names; empty = the key is not that of a policy. */
    public static Optional<String> namespaceOf(String key) {
        return key.startsWith(KEY) ? Optional.of(key.substring(KEY.length())).filter(DnsLabel::is) : Optional.empty();
    }
}
