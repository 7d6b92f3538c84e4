package io.qonnect.cli.page;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.FencingDelayCalculator;
import io.qonnect.kb.name.AppKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Describes how an application is kept from running in two clusters at once: the assumptions, and the time that a
 * failover takes.
 */
final class FencingSectionFormatter {
    private FencingSectionFormatter() {}

    /** Returns the lines of the section, or an empty list unless the application sets {@code fencing: Strict}. */
    static List<String> lines(FederationView view, AppKey application) {
        Optional<ApplicationSpec> spec =
                Optional.ofNullable(view.wishes().get(application)).flatMap(Wish::wanted);
        if (spec.isEmpty() || !spec.get().isExclusive()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add(
                "Assumed of every cluster: its kubelets reach their API server, its watchdog runs, and clocks run at one"
                        + " rate.");
        view.decisionState().decision(application).map(Decision::copies).orElse(List.of()).stream()
                .filter(c -> c.state().runs())
                .map(c -> line(view, c))
                .forEach(lines::add);
        return lines;
    }

    private static String line(FederationView view, Copy copy) {
        String cluster = copy.cluster();
        return FencingDelayCalculator.after(copy, view.heartbeat(cluster).orElse(null))
                .map(after -> copy.component() + " starts elsewhere " + after.toSeconds()
                        + " s after the last heartbeat, should " + cluster + " be lost.")
                .orElse(copy.component() + " starts nowhere else by itself, should " + cluster
                        + " be lost: it is not known that a watchdog would stop it there.");
    }
}
