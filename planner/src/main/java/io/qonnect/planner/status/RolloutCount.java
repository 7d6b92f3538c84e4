package io.qonnect.planner.status;

import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.decision.Slot;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.StartObstacle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How many copies a roll-out has reached.
 *
 * @param commanded the slots that are to run the new version
 * @param updated the slots whose clusters have reported the new version
 * @param slots the clusters of the slots with a running copy, for each component that gets the version in waves, or else for each
 *     that has several slots
 * @param behind the clusters that are to run the new version and last reported another, each with that generation
 * @param troubled the sites that the waves have passed although the version does not run there. They do not count as updated
 * @param leaving the sites that the version takes away in waves, which are not among the slots
 * @param left how many of these have lost their copy
 */
public record RolloutCount(
        int commanded,
        int updated,
        Map<String, List<String>> slots,
        List<String> behind,
        List<ReportedCopy> troubled,
        int leaving,
        int left) {
    /**
     * Counts the copies of a decision.
     *
     * @param reports returns the last report on a copy; null = there is none
     */
    public static RolloutCount of(
            Decision decision, Rollout rollout, Function<Copy, @Nullable ComponentReport> reports) {
        Set<String> components = rollout.components().isEmpty()
                ? decision.copies().stream()
                        .filter(copy -> !copy.slot().isFirst())
                        .map(Copy::component)
                        .collect(Collectors.toSet())
                : Set.copyOf(rollout.components());
        Set<Slot> leaving = new HashSet<>();
        rollout.leaving().forEach((component, sites) -> sites.forEach(site -> leaving.add(Slot.site(component, site))));
        Map<Slot, String> slots = new HashMap<>();
        List<ReportedCopy> troubled = new ArrayList<>();
        Set<Slot> commanded = new HashSet<>();
        Set<Slot> updated = new HashSet<>();
        Set<String> behind = new TreeSet<>();
        int left = leaving.size();
        for (Copy copy : decision.copies()) {
            if (!copy.state().runs() || !(components.isEmpty() || components.contains(copy.component()))) {
                continue;
            }
            boolean isCommanded = copy.generation() == rollout.generation();
            if (leaving.contains(copy.slot())) {
                left--;
                continue;
            }
            // a site that a complete roll-out has passed over is about to lose its copy
            if (!isCommanded
                    && rollout.state() == Rollout.State.Complete
                    && copy.slot().isSite()
                    && decision.pending(copy.slot()) == null) {
                continue;
            }
            slots.put(copy.slot(), copy.cluster());
            if (isCommanded) {
                commanded.add(copy.slot());
            }
            Long reported = ReportedCopy.generationIn(reports.apply(copy));
            ReportedCopy seen = new ReportedCopy(copy, reports.apply(copy));
            if (isCommanded
                    && copy.slot().isSite()
                    && rollout.wave() > 0
                    && !rollout.isStalled()
                    && trouble(seen).isPresent()) {
                troubled.add(seen);
            } else if (Objects.equals(reported, rollout.generation())) {
                updated.add(copy.slot());
            } else if (reported != null && isCommanded) {
                behind.add(copy.cluster() + " (generation " + reported + ")");
            }
        }
        return new RolloutCount(
                commanded.size(),
                updated.size(),
                slots.entrySet().stream()
                        .collect(Collectors.groupingBy(
                                slot -> slot.getKey().component(),
                                Collectors.mapping(Map.Entry::getValue, Collectors.toList()))),
                List.copyOf(behind),
                troubled,
                leaving.size(),
                left);
    }

    private static Optional<String> trouble(ReportedCopy copy) {
        return Optional.ofNullable(copy.report())
                .filter(report -> !copy.isAvailable() && !report.hasNormalWaitReason())
                .map(ComponentReport::reason);
    }

    /** Returns a clause that names the troubled sites, with a leading semicolon; empty = there are none. */
    public String troubleClause() {
        return troubled.isEmpty()
                ? ""
                : "; it does not run in "
                        + ClusterNameList.of(troubled.stream()
                                .map(site -> site.copy().cluster() + " ("
                                        + trouble(site).orElseThrow() + ")")
                                .distinct()
                                .toList());
    }

    /** Whether a component has troubled sites, each of which is itself at fault, skipped or within the budget. */
    public boolean toleratesTroubleOf(String component, Rollout rollout, RolloutSpec spec) {
        List<ReportedCopy> sites = troubled.stream()
                .filter(site -> site.copy().component().equals(component))
                .toList();
        long failed = sites.stream()
                .filter(site -> !rollout.skipped().contains(site.copy().cluster()))
                .flatMap(site -> Stream.ofNullable(site.report()))
                .filter(report ->
                        StartObstacle.of(report.reason(), report.message()).isEmpty())
                .count();
        int all = slots.getOrDefault(component, List.of()).size();
        return !sites.isEmpty() && sites.size() < all && failed <= spec.allowedFailures(all);
    }

    /** Returns a clause that names the clusters that are behind, with a leading semicolon; empty = there are none. */
    public String behindClause() {
        return behind.isEmpty() ? "" : "; it has not reached " + ClusterNameList.of(behind);
    }

    /** Returns a clause that counts the leaving sites, with a leading semicolon; empty = there are none. */
    public String leavingClause() {
        return leaving == 0
                ? ""
                : "; removed from " + left + " of " + leaving + (leaving == 1 ? " former site" : " former sites");
    }

    /** Returns the number of all copies that the version is to reach. */
    public int copies() {
        return slots.values().stream().mapToInt(List::size).sum();
    }

    /** Returns how many copies have the version after a wave, counted from 1, given the declared labels of each cluster. */
    public int after(int wave, Rollout rollout, RolloutSpec spec, Function<String, Map<String, String>> labels) {
        return wave >= rollout.waves()
                ? copies()
                : slots.values().stream()
                        .mapToInt(clusters -> spec.copiesAfter(
                                wave, clusters.stream().map(labels).toList()))
                        .sum();
    }
}
