package io.qonnect.client.analysis.doctor;

import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.decision.SpreadRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.ProductVersion;
import io.qonnect.kb.topic.StreamsInstanceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the processes whose version is below the newest one in the federation, and what prevents going back. */
final class VersionChecks {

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
        return Stream.concat(of(versions).stream(), earlierLeads(snapshot).stream())
                .toList();
    }

    /** Says what keeps the leads of earlier releases from leading; empty = nothing does. */
    private static List<Finding> earlierLeads(DiagnosisInput snapshot) {
        SpreadRecords records = snapshot.view().decisionState().spreadRecords();
        DiagnosisInput.OffsetRange log = snapshot.kafka().decisions();
        long begin = log == null ? 0 : log.begin();
        List<AppKey> patched =
                records.applications().stream().filter(records::isPatched).toList();
        List<AppKey> spread = records.applications().stream()
                .filter(key -> !records.isPatched(key))
                .toList();
        List<Finding> findings = new ArrayList<>();
        if (records.lastPatchedOffset() >= begin) {
            findings.add(cannotLead("0.1.0", patched, "have hooks or overrides", "hooks and overrides"));
        }
        if (records.lastOffset() >= begin && (findings.isEmpty() || !spread.isEmpty())) {
            findings.add(cannotLead("0.0.3", spread, "are spread", "spread"));
        }
        return findings;
    }

    private static Finding cannotLead(String release, List<AppKey> applications, String predicate, String feature) {
        List<String> names = applications.stream().map(DisplayFormatter::app).toList();
        return Finding.ok(
                Finding.Area.versions,
                "Leads of " + release + " and earlier cannot lead "
                        + (names.isEmpty()
                                ? "until the lead has deleted the old decisions about " + feature + "."
                                : "while these applications " + predicate + ": " + NameList.of(names) + "."));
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

        return List.of(Finding.warning(
                Finding.Area.versions,
                "Behind version " + newest.get() + ": " + NameList.of(behind) + ".",
                "Finish the upgrade. Until then, these processes lack the newer features.",
                RunbookEntry.VERSIONS_DIFFER));
    }
}
