package io.qonnect.client.store;

import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.report.Report;
import io.qonnect.qos.filter.ProfileChange;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects input for dry runs: the latest reports of each cluster's agent, and which of the cluster's metrics have
 * changed their value. Not thread safe.
 */
final class ClusterRecordCollector {
    private final Map<String, Map<String, ClusterRecords.TimestampedReport>> reports = new TreeMap<>();
    private final Map<String, Set<String>> changedValues = new TreeMap<>();

    /** Adds a record from a cluster's reports topic; a null report is a tombstone. */
    void report(String cluster, TopicRecord entry, @Nullable Report report) {
        Map<String, ClusterRecords.TimestampedReport> own =
                reports.computeIfAbsent(cluster, none -> new LinkedHashMap<>());
        String key = String.valueOf(entry.key());
        own.remove(key);
        if (report != null && report.links() == null) {
            own.put(key, new ClusterRecords.TimestampedReport(report, Instant.ofEpochMilli(entry.timestamp())));
        }
    }

    void forgetReports(String cluster) {
        reports.remove(cluster);
    }

    /** Notes which metrics of a cluster have changed their value between two {@link ClusterProfile} records.
     *
     * @param before the previous record; null = there is none, which clears the noted metrics
     */
    void profile(@Nullable ClusterProfile before, ClusterProfile after) {
        if (before == null) {
            changedValues.remove(after.cluster());
        } else {
            changedValues
                    .computeIfAbsent(after.cluster(), none -> new TreeSet<>())
                    .addAll(new ProfileChange(before, after).newValues());
        }
    }

    /** Returns the records of every cluster that has a registration or a {@link ClusterProfile}. */
    Map<String, ClusterRecords> all(
            Map<String, ClusterRegistration> registrations, Map<String, ClusterProfile> profiles) {
        Map<String, ClusterRecords> all = new TreeMap<>();
        Stream.concat(registrations.keySet().stream(), profiles.keySet().stream())
                .distinct()
                .forEach(name -> all.put(
                        name,
                        new ClusterRecords(
                                name,
                                registrations.get(name),
                                profiles.get(name),
                                List.copyOf(reports.getOrDefault(name, Map.of()).values()),
                                changedValues.getOrDefault(name, Set.of()))));
        return all;
    }

    void copyFrom(ClusterRecordCollector source) {
        reports.clear();
        source.reports.forEach((cluster, all) -> reports.put(cluster, new LinkedHashMap<>(all)));
        changedValues.clear();
        source.changedValues.forEach((cluster, metrics) -> changedValues.put(cluster, new TreeSet<>(metrics)));
    }
}
