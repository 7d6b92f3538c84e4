package io.qonnect.planner.output;

import io.qonnect.kb.cluster.ClusterRegistration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps every record from the command topics of revoked clusters, whichever reconciler made it. Every replica feeds the
 * gate, so a new leader has it closed already. No I/O; not thread safe.
 */
public final class RevocationGate {
    /** The newest record of each key that was kept back, for each revoked cluster. */
    private final Map<String, Map<String, LeadOutputRecord>> withheld = new HashMap<>();

    /**
     * Takes a cluster's registration; null = the cluster was removed.
     *
     * @return the records that were kept back, if this ends a revocation. They may be outdated, and must be treated as failed
     */
    public List<LeadOutputRecord> onRegistration(String cluster, @Nullable ClusterRegistration registration) {
        if (registration != null && registration.revoked()) {
            withheld.putIfAbsent(cluster, new HashMap<>());
            return List.of();
        }
        Map<String, LeadOutputRecord> records = withheld.remove(cluster);
        return records == null ? List.of() : List.copyOf(records.values());
    }

    /** Returns the records that may be sent, and keeps the others back. */
    public <T extends LeadOutputRecord> List<T> admit(List<T> records) {
        List<T> admitted = new ArrayList<>(records.size());
        for (T record : records) {
            Map<String, LeadOutputRecord> ofCluster = withheld.get(record.cluster());
            if (ofCluster == null) {
                admitted.add(record);
            } else {
                ofCluster.put(record.recordKey(), record);
            }
        }
        return admitted;
    }
}
