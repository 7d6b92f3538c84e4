package io.qonnect.cli.page;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.status.AppStatus;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.RolloutStatus;
import io.qonnect.client.status.component.SlotSentences;
import io.qonnect.client.status.component.SpreadStatus;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.planner.status.SlotState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Formats the sections of {@code describe app} on spread components and their roll-out. */
final class SpreadSectionFormatter {
    private SpreadSectionFormatter() {}

    /** Returns the summary of each spread component, with a table of the first slots that do not serve. */
    static List<String> slots(List<ComponentStatus> components, SuggestedCommandFormatter commands) {
        List<String> lines = new ArrayList<>();
        for (ComponentStatus component : components) {
            SpreadStatus spread = component.spread();
            if (spread == null) {
                continue;
            }
            lines.add(component.component() + " " + SlotSentences.serving(spread, List.of()) + ".");
            List<SiteListing.Site> exceptions = SiteListing.of(component.abridged(Optional.empty())).stream()
                    .filter(site -> site.status().state() != SlotState.Serving)
                    .toList();
            if (!exceptions.isEmpty()) {
                SiteListing.SITES.table(exceptions, false).text().lines().forEach(line -> lines.add("  " + line));
            }
            if (spread.sites()) {
                lines.add("  All of its sites: "
                        + commands.of("get sites " + DisplayFormatter.app(component.application()) + "/"
                                + component.component()));
            }
        }
        return lines;
    }

    /** Returns how far the roll-out has come; empty = none goes on, and none has stopped. */
    static List<String> rollout(AppStatus status, SuggestedCommandFormatter commands) {
        RolloutStatus rollout = status.rollout();
        if (rollout == null || rollout.state() == Rollout.State.Complete) {
            return List.of();
        }
        String app = DisplayFormatter.app(status.application());
        List<String> lines = new ArrayList<>();
        lines.add(String.join(", ", rollout.components()) + ": " + rollout.describe() + ".");
        if (rollout.isStalled()) {
            lines.add("Publish a corrected version, or try this one again: " + commands.of("resume " + app));
        } else if (rollout.from() != null) {
            lines.add("The other copies run generation " + rollout.from() + ".");
        }
        return lines;
    }

    /** Returns what a spec says of spread and waves, in sentences. */
    static List<String> wish(ApplicationSpec spec) {
        List<String> lines = new ArrayList<>();
        for (ComponentSpec component : spec.components()) {
            Spread spread = component.spread();
            if (spread != null) {
                lines.add("Runs " + component.name()
                        + (spread.isAll()
                                ? " at every site that matches"
                                : " in " + DisplayFormatter.count(spread.clusters(), "cluster"))
                        + (spread.across() == null
                                ? "."
                                : ", each with another value of " + DisplayFormatter.plain(spread.across()) + "."));
            }
        }
        RolloutSpec rollout = spec.rollout();
        if (rollout != null) {
            lines.add("Rolls out to "
                    + rollout.waves().stream()
                            .map(wave -> DisplayFormatter.plain(wave.text()) + ", then ")
                            .collect(Collectors.joining())
                    + "all copies; each wave soaks for " + rollout.soakSeconds()
                    + " s. A failure "
                    + (rollout.maxFailures() == null
                            ? ""
                            : "of the canary or of more than "
                                    + rollout.maxFailures().text() + " ")
                    + (rollout.onFailure() == RolloutSpec.OnFailure.Rollback
                            ? "is rolled back."
                            : "halts the roll-out."));
        }
        return lines;
    }
}
