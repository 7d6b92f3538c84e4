package io.qonnect.planner.servicelevel;

import io.qonnect.kb.application.ServiceLevel;
import io.qonnect.kb.decision.TrialMove;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats the messages about a component that tries another cluster after a missed service level, including the
 * measured values.
 */
public record TrialMoveMessageFormatter(String component, ServiceLevel level) {
    public String leaves(String from, Map<String, Double> missed, String to) {
        return missed(from, missed) + " It is tried in " + to + ".";
    }

    public String cannotMove(String from, Map<String, Double> missed, String why) {
        return missed(from, missed) + " It stays, because " + why + ".";
    }

    private String missed(String cluster, Map<String, Double> missed) {
        return component + " missed its service level in " + cluster + " for " + level.window() + ", with "
                + values(missed) + ".";
    }

    public String improved(TrialMove trial, String cluster, Map<String, Double> now) {
        return component + " is better in " + cluster + compared(trial, now) + ". It stays." + avoided(trial);
    }

    public String unmeasured(TrialMove trial, String cluster) {
        return component + " has no readings that span " + level.window() + " in " + cluster
                + ", so it is not known whether it is better there. It stays; check the source of its readings."
                + avoided(trial);
    }

    /**
     * Returns the message for a trial move that brought no improvement. The message says that the cluster is not the
     * cause, and whether the component returns to its original cluster.
     */
    public String noImprovement(TrialMove trial, String cluster, Map<String, Double> now, boolean returns) {
        return component + " is no better in " + cluster + compared(trial, now) + ". The place is not the cause. "
                + (returns ? "It returns to " + trial.from() : "It cannot return to " + trial.from() + " now")
                + ", and is not moved for its service level again until that is met, its spec changes or it is resumed.";
    }

    public String met(String cluster, Map<String, Double> now) {
        return component + " met its service level in " + cluster + " for " + level.window() + ", with " + values(now)
                + ".";
    }

    private static String avoided(TrialMove trial) {
        return " Offers do not lead it back to " + trial.from() + " for a day.";
    }

    private String compared(TrialMove trial, Map<String, Double> now) {
        return ", with " + values(now) + ", against "
                + trial.missed().entrySet().stream()
                        .map(value -> ServiceLevel.formatRounded(value.getKey(), value.getValue()))
                        .collect(Collectors.joining(" and "))
                + " in " + trial.from();
    }

    private String values(Map<String, Double> values) {
        return values.entrySet().stream()
                .map(value -> ServiceLevel.formatWithName(value.getKey(), value.getValue()) + " (limit "
                        + ServiceLevel.formatRounded(
                                value.getKey(), level.limits().getOrDefault(value.getKey(), 0.0)) + ")")
                .collect(Collectors.joining(" and "));
    }
}
