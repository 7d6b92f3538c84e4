package io.qonnect.cli.page;

import io.qonnect.client.pods.CopyContents;
import io.qonnect.client.pods.PodStatus;
import io.qonnect.client.view.FederationView;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reader.SafeText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Formats the output of {@code logs APP}: a {@code kubectl logs} line for each pod. Every other line is a shell comment. */
public final class PodLogsFormatter {
    private PodLogsFormatter() {}

    /**
     * Returns the lines; empty = the application, or the component, is in no cluster.
     *
     * @param component null = all components
     */
    public static List<String> lines(FederationView view, AppKey application, @Nullable String component) {
        List<String> lines = new ArrayList<>();
        for (CopyContents copy : component == null
                ? CopyContents.of(view, application)
                : CopyContents.of(view, application.component(component))) {
            lines.add("# " + copy.component() + " in " + copy.cluster()
                    + (copy.pods().isEmpty() && copy.notes().isEmpty() ? " has no pods" : ""));
            copy.notes().forEach(note -> lines.add("# " + note));
            copy.pods().forEach(pod -> lines.add(line(pod)));
        }
        return lines;
    }

    /** Returns a line for each pod of a name, which may also be written as {@code -o name} prints it; empty = there is none. */
    public static List<String> linesOfPod(FederationView view, Predicate<AppKey> applications, String name) {
        String own = name.replaceFirst("^pods?/", "");
        return PodStatus.all(view).stream()
                .filter(pod -> applications.test(pod.application())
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
