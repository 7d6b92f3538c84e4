package io.qonnect.cli.page;

import io.qonnect.cli.render.Table;
import io.qonnect.client.status.pods.CopyContents;
import io.qonnect.client.status.pods.PodStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.report.ObjectReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Formats the sections of {@code describe app} on addresses, objects and pods. */
final class PodSectionFormatter {
    private final List<CopyContents> copies;

    PodSectionFormatter(List<CopyContents> copies) {
        this.copies = copies;
    }

    List<String> addresses() {
        return copies.stream()
                .flatMap(copy -> copy.addresses().stream()
                        .map(address -> DisplayFormatter.plain(place(copy)
                                + address.object()
                                + (address.hosts().isEmpty()
                                        ? " has no address yet"
                                        : " at " + String.join(", ", address.hosts()))
                                + outdated(copy))))
                .toList();
    }

    List<String> objects() {
        if (copies.stream().allMatch(copy -> copy.objects().isEmpty())) {
            return List.of();
        }
        Table table = new Table(List.of("COMPONENT", "CLUSTER", "KIND", "NAME", "STATE"));
        List<String> messages = new ArrayList<>();
        for (CopyContents copy : copies) {
            for (ObjectReport object : copy.objects()) {
                table.row(List.of(
                        copy.component(),
                        copy.cluster(),
                        object.kind(),
                        object.name(),
                        object.state() + outdated(copy)));
                if (object.message() != null) {
                    messages.add(place(copy) + object.message());
                }
            }
        }
        return Stream.concat(table.text().lines(), messages.stream()).toList();
    }

    /** Returns the table of pods, then the last words of each pod that has something to say, then what is not listed. Like its state, the age of a pod is that at its cluster's last report. */
    List<String> pods(FederationView view) {
        List<PodStatus> pods =
                copies.stream().flatMap(copy -> copy.pods().stream()).toList();
        Table table = new Table(List.of("COMPONENT", "CLUSTER", "POD", "READY", "STATE", "RESTARTS", "AGE", "NODE"));
        pods.forEach(pod -> table.row(List.of(
                pod.component(),
                pod.cluster(),
                pod.name(),
                pod.ready(),
                PodListing.state(pod),
                Integer.toString(pod.restarts()),
                PodListing.age(
                        pod.created(),
                        Instant.ofEpochMilli(view.lastReport(pod.cluster()).orElseThrow())),
                Objects.requireNonNullElse(pod.node(), "-"))));
        List<String> lines = new ArrayList<>(
                pods.isEmpty() ? List.of() : table.text().lines().toList());
        for (PodStatus pod : pods) {
            if (pod.message() != null) {
                lines.add(pod.component() + " in " + pod.cluster() + ": " + pod.message());
                // the bar keeps a container's text from passing for a line of this page
                pod.lastWords().forEach(line -> lines.add(("  | " + line.replace("\t", "    ")).stripTrailing()));
                if (pod.logs() != null) {
                    lines.add("  " + pod.logs());
                }
            }
        }
        copies.stream()
                .filter(copy -> !copy.objects().isEmpty() || !copy.pods().isEmpty())
                .forEach(copy -> copy.notes().forEach(note -> lines.add(place(copy) + note)));
        return lines;
    }

    private static String place(CopyContents copy) {
        return copy.component() + " in " + copy.cluster() + ": ";
    }

    private static String outdated(CopyContents copy) {
        return copy.knowledge() == CopyContents.Knowledge.Outdated ? " (outdated)" : "";
    }
}
