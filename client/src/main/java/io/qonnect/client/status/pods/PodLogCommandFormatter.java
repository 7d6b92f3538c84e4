package io.qonnect.client.status.pods;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.report.ContainerExit;
import io.qonnect.kb.report.PodReport;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the {@code kubectl logs} line for a pod. The line assumes a kubectl context with the cluster's name. */
final class PodLogCommandFormatter {
    /** Matches the names that Kubernetes allows. None of them can be taken for an option. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]*");

    private PodLogCommandFormatter() {}

    /** Returns the line; null = the container has no log yet, or the report has a name that no pod can have. */
    static @Nullable String of(String cluster, String namespace, PodReport pod) {
        String container = pod.container();
        if (pod.unstarted() || !NAME.matcher(pod.name()).matches() || (container != null && !DnsLabel.is(container))) {
            return null;
        }
        List<String> words =
                new ArrayList<>(List.of("kubectl", "--context", cluster, "-n", namespace, "logs", pod.name()));
        if (container != null) {
            words.addAll(List.of("-c", container));
        }
        ContainerExit exit = pod.exit();
        if (exit != null && exit.previous()) {
            words.add("--previous");
        }
        return words.stream().map(SuggestedCommandFormatter::shellQuote).collect(Collectors.joining(" "));
    }
}
