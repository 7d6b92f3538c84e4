package io.qonnect.client.doctor;

import io.qonnect.client.view.FederationView;
import io.qonnect.kb.reader.SafeText;
import io.qonnect.kb.record.ProductVersion;
import io.qonnect.kb.topic.StreamsInstanceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the processes whose version is below the newest one in the federation. */
final class VersionChecks {
    private static final int MAX_NAMED = 10;

    private VersionChecks() {}

    static List<Finding> of(DiagnosisInput snapshot) {
        Map<String, String> versions = new TreeMap<>(snapshot.view().versions());
        List<StreamsInstanceId> instances = snapshot.kafka().groups().stream()
                .flatMap(group -> group.members().stream())
                .flatMap(member -> StreamsInstanceId.ofMember(member).stream())
                .toList();
        if (!instances.isEmpty()) {
            // take the versions of the Kafka Streams process from the consumer groups' members: the newest record shows
            // only one instance, which may have stopped since
            versions.remove(FederationView.STREAMS);
        }
        instances.forEach(id -> versions.put("the Streams instance " + SafeText.plain(id.name()), id.version()));
        snapshot.etcd()
                .forEach(member -> member.standbys()
                        .forEach((name, version) -> versions.put("the standby " + SafeText.plain(name), version)));
        return of(versions);
    }

    /**
     * Returns the findings about the given versions.
     *
     * @param versions version by process; empty for a process that does not report its version
     */
    static List<Finding> of(Map<String, String> versions) {
        Optional<String> newest =
                versions.values().stream().filter(ProductVersion::isValid).max(ProductVersion.ORDER);
        if (newest.isEmpty()) {
            return List.of();
        }
        List<String> behind = versions.entrySet().stream()
                .filter(process -> !process.getValue().equals(newest.get()))
                .map(process -> process.getKey() + " ("
                        + (ProductVersion.isValid(process.getValue()) ? process.getValue() : "an earlier version")
                        + ")")
                .toList();
        if (behind.isEmpty()) {
            return List.of(Finding.ok(
                    Finding.Area.versions, "Leads, Streams and the agents have version " + newest.get() + "."));
        }
        String more = behind.size() > MAX_NAMED ? " and " + (behind.size() - MAX_NAMED) + " more" : "";
        return List.of(Finding.warning(
                Finding.Area.versions,
                "Behind version " + newest.get() + ": "
                        + behind.stream().limit(MAX_NAMED).collect(Collectors.joining(", ")) + more + ".",
                "Finish the upgrade. Until then, these processes lack the newer features.",
                RunbookEntry.VERSIONS_DIFFER));
    }
}
