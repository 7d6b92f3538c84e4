package io.qonnect.cli.page;

import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.pods.CopyContents;
import io.qonnect.client.status.pods.PodStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Formats the output of {@code logs APP}: a {@code kubectl logs} line for each pod. Every other line is a shell comment. */
public final class PodLogsFormatter {
    private PodLogsFormatter() {}

    /**
     * Returns the lines; empty = the application, or the component, is in no cluster.
     *
     * @param component null = all components
     * @param cluster empty = all clusters, but of many sites only the few that need attention most
     */
    public static List<String> lines(
            FederationView view, AppKey application, @Nullable String component, Optional<String> cluster) {
        List<String> lines = new ArrayList<>();
        for (ComponentStatus status : ComponentStatus.of(view, application).stream()
                .filter(one -> component == null || component.equals(one.component()))
                .sorted(Comparator.comparing(ComponentStatus::component))
                .toList()) {
            List<CopyContents> copies = CopyContents.of(view, status.abridged(cluster)).stream()
                    .filter(copy -> cluster.map(copy.cluster()::equals).orElse(true))
                    .sorted(Comparator.comparing(copy -> component == null && !status.hasSites() ? copy.cluster() : ""))
                    .toList();
            for (CopyContents copy : copies) {
                lines.add("# " + copy.component() + " in " + copy.cluster()
                        + (copy.pods().isEmpty() && copy.notes().isEmpty() ? " has no pods" : ""));
                copy.notes().forEach(note -> lines.add("# " + note));
                copy.pods().forEach(pod -> lines.add(line(pod)));
            }
            if (cluster.isEmpty() && copies.size() < status.copies().size()) {
                lines.add("# " + status.component() + " is in "
                        + DisplayFormatter.count(status.copies().size() - copies.size(), "more cluster")
                        + "; name one with --cluster");
            }
        }
        return lines;
    }

    /** Returns a line for each pod of a name, which may also be written as {@code -o name} prints it; empty = there is none.
     *
     * @param cluster empty = all clusters. The pods of a StatefulSet have the same names at all sites
     */
    public static List<String> linesOfPod(
            FederationView view, Predicate<AppKey> applications, String name, Optional<String> cluster) {
        String own = name.replaceFirst("^pods?/", "");
        return PodStatus.all(view).stream()
                .filter(pod -> applications.test(pod.application())
                        && cluster.map(pod.cluster()::equals).orElse(true)
                        && (pod.name().equals(own)
                                || PodListing.PODS.name().apply(pod).equals(name)))
                .map(PodLogsFormatter::line)
                .toList();
    }

    private static String line(PodStatus pod) {
        return pod.logs() == null
                ? "# " + SafeText.quoted(pod.name()) + " has no log yet: " + SafeText.quoted(pod.state())
                : pod.logs();
    }
}
