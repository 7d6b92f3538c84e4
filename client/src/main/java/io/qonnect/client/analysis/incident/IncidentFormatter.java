package io.qonnect.client.analysis.incident;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Puts an incident into sentences. They hold no time of day, which each reader shows in its own zone. */
final class IncidentFormatter {
    private IncidentFormatter() {}

    /** @param hasDowned whether a component counts or counted as down */
    static String title(FederationView view, List<String> clusters, boolean hasDowned, boolean back) {
        boolean one = clusters.size() == 1;
        if (back) {
            boolean work = clusters.stream().allMatch(cluster -> IncidentFinder.works(view, cluster));
            return names(clusters)
                    + (one ? " was lost" : " were lost")
                    + (!work ? "" : one ? ", and is back" : ", and are back");
        }
        boolean lost = hasDowned || clusters.stream().allMatch(view.silences()::isLost);
        return names(clusters) + (one ? " is " : " are ") + (lost ? "lost" : "not responding");
    }

    /** Names one or two clusters, and counts more. */
    static String names(List<String> clusters) {
        return clusters.size() <= 2 ? String.join(" and ", clusters) : clusters.size() + " clusters";
    }

    /** @param halted whether the lead has halted failovers because of a mass failure */
    static String summary(List<Victim> suffering, List<Incident.Recovered> recovered, boolean halted) {
        long down = suffering.stream().filter(Victim::lost).count();
        long inDoubt = suffering.size() - down;
        List<String> sentences = new ArrayList<>();
        if (down > 0) {
            sentences.add(DisplayFormatter.count(down, "component is", "components are") + " down.");
        }
        if (inDoubt > 0) {
            sentences.add(DisplayFormatter.count(inDoubt, "component") + " may be down.");
        }
        if (!recovered.isEmpty()) {
            String longest = span(recovered.get(0).waitedSeconds());
            String shortest = span(recovered.getLast().waitedSeconds());
            String who = suffering.isEmpty()
                    ? "Nothing is down. " + DisplayFormatter.count(recovered.size(), "component")
                    : Integer.toString(recovered.size());
            sentences.add(who + " recovered after " + (longest.equals(shortest) ? longest : shortest + " to " + longest)
                    + ".");
        }
        if (halted) {
            sentences.add("So many clusters stopped responding at once that failovers are halted.");
        }
        return String.join(" ", sentences);
    }

    private static String span(double seconds) {
        return seconds < 120
                ? Math.round(seconds) + " s"
                : DisplayFormatter.span(Duration.ofSeconds(Math.round(seconds)));
    }

    /**
     * Says that pods may serve, or may have served, in a cluster that is not heard; null = that does not matter.
     *
     * @param unheard the components that are down or in doubt, and whose cluster is still silent
     */
    static @Nullable String unknown(
            FederationView view, List<Victim> unheard, List<Incident.Recovered> recovered, List<String> clusters) {
        if (unheard.stream()
                        .anyMatch(victim -> view.silences().of(victim.cluster()).isPresent())
                || (!recovered.isEmpty()
                        && clusters.stream()
                                .anyMatch(cluster -> view.silences().of(cluster).isPresent()))) {
            return "Nobody can see the pods in " + (clusters.size() == 1 ? clusters.get(0) : "these clusters")
                    + ". If only the agent or the API server is cut off, they may still serve.";
        }
        return recovered.stream().anyMatch(one -> clusters.contains(one.cluster()))
                ? "Components that serve in their old cluster again may have served all along."
                : null;
    }
}
