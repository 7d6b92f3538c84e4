package io.qonnect.planner.output;

import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link QuotaPolicy} records of the command topics in line with the tenants. A cluster gets the policy of a
 * namespace only while it has a copy of that namespace, so that it learns of no other tenants. Every replica feeds the
 * reconciler, but only the leader asks for the records to send. No I/O; not thread safe.
 */
public final class QuotaPolicyReconciler {
    /** The hash of a record whose send has failed, which equals no other hash. */
    private static final String UNKNOWN = "unknown";

    private final Map<String, Tenant> tenants = new HashMap<>();

    /** The clusters that have a copy, by namespace and name of the application. */
    private final Map<String, Map<String, Set<String>>> placed = new HashMap<>();

    /** Hash of the newest record that was read or sent, by namespace and cluster. A tombstone has no entry. */
    private final Map<String, Map<String, String>> newest = new HashMap<>();

    /** The namespaces and clusters of records that were sent and not yet read back. */
    private final Set<List<String>> unread = new HashSet<>();

    private final Set<String> dirty = new TreeSet<>();

    /** Stores a record of the topic {@code tenants}, unless a newer one is known. */
    public void onTenant(Tenant tenant) {
        tenants.merge(
                tenant.namespace(), tenant, (known, read) -> read.generation() < known.generation() ? known : read);
        // the default tenant concerns many namespaces
        dirty.addAll(placed.keySet());
    }

    /** Stores in which clusters an application has copies. */
    public void onDecision(Decision effective) {
        AppKey key = effective.application();
        if (key == null) {
            return;
        }
        Set<String> clusters = effective.copies().stream().map(Copy::cluster).collect(Collectors.toSet());
        Map<String, Set<String>> applications = placed.computeIfAbsent(key.namespace(), none -> new HashMap<>());
        Set<String> before =
                clusters.isEmpty() ? applications.remove(key.name()) : applications.put(key.name(), clusters);
        placed.remove(key.namespace(), Map.of());
        if (!clusters.equals(before)) {
            dirty.add(key.namespace());
        }
    }

    /** Notes a policy that was read from {@code commands.<cluster>}; a null value is a tombstone. */
    public void onTail(String cluster, String namespace, byte @Nullable [] value) {
        unread.remove(List.of(namespace, cluster));
        remember(namespace, cluster, hash(value));
        dirty.add(namespace);
    }

    /** Forgets what a cluster's command topic held. Called for a new topic, which may replace a deleted one. */
    public void onCommandTopic(String cluster) {
        List.copyOf(newest.keySet()).forEach(namespace -> onTail(cluster, namespace, null));
    }

    /** Makes {@link #next} send a record's key again, after the send failed or its outcome is unknown. */
    public void onSendFailed(QuotaOutputRecord record) {
        forgetSent(record.namespace(), record.cluster());
    }

    /** Treats all records that were sent but not read back as failed. Called when this replica may no longer send. */
    public void reset() {
        List.copyOf(unread).forEach(place -> forgetSent(place.get(0), place.get(1)));
    }

    private void forgetSent(String namespace, String cluster) {
        unread.remove(List.of(namespace, cluster));
        remember(namespace, cluster, UNKNOWN);
        dirty.add(namespace);
    }

    public boolean hasPendingWork() {
        return !dirty.isEmpty();
    }

    /** Returns the records to send now. */
    public List<QuotaOutputRecord> next() {
        List<QuotaOutputRecord> out = new ArrayList<>();
        dirty.forEach(namespace -> queue(namespace, out));
        dirty.clear();
        return out;
    }

    private void queue(String namespace, List<QuotaOutputRecord> out) {
        byte[] policy = policyOf(namespace).map(Json::bytes).orElse(null);
        Set<String> hosting = new HashSet<>();
        placed.getOrDefault(namespace, Map.of()).values().forEach(hosting::addAll);
        Map<String, String> known = Map.copyOf(newest.getOrDefault(namespace, Map.of()));
        Set<String> clusters = new TreeSet<>(hosting);
        clusters.addAll(known.keySet());
        for (String cluster : clusters) {
            byte[] value = hosting.contains(cluster) ? policy : null;
            if (!hash(value).equals(known.getOrDefault(cluster, ""))) {
                remember(namespace, cluster, hash(value));
                unread.add(List.of(namespace, cluster));
                out.add(new QuotaOutputRecord(cluster, namespace, value));
            }
        }
    }

    private Optional<QuotaPolicy> policyOf(String namespace) {
        return TenantResolver.of(tenants, namespace)
                .map(Tenant::quota)
                .filter(Tenant.Quota::enforced)
                .map(quota -> new QuotaPolicy(
                        namespace,
                        Objects.requireNonNullElse(quota.rolloutPercent(), QuotaPolicy.DEFAULT_ROLLOUT_PERCENT),
                        quota.cpuMillis(),
                        quota.memoryBytes(),
                        quota.storageBytes()));
    }

    private void remember(String namespace, String cluster, String hash) {
        Map<String, String> byCluster = newest.computeIfAbsent(namespace, none -> new HashMap<>());
        byCluster.put(cluster, hash);
        byCluster.remove(cluster, "");
        newest.remove(namespace, Map.of());
    }

    private static String hash(byte @Nullable [] value) {
        return value == null ? "" : RecordFingerprint.hash(value);
    }
}
