package io.qonnect.planner.lead;

import io.qonnect.kb.decision.ClusterChoice;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.decision.Outage;
import io.qonnect.planner.copies.draft.DecisionContent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives from two consecutive decisions when a component stopped serving, and when it served again. */
final class OutageTracker {
    /** The number of outages that a decision lists for one component, so that a flapping cluster cannot inflate it. */
    private static final int MAX_PER_COMPONENT = 3;

    private OutageTracker() {}

    /**
     * Returns the outages to record in the next decision.
     *
     * @param wanted the components of the newest wish
     * @param lostSince returns when a lost cluster last showed that it works; empty = the cluster is not lost
     * @param readySince returns since when a component has had a ready pod in a cluster; empty = it has none
     */
    static List<Outage> next(
            @Nullable Decision before,
            DecisionContent next,
            List<String> wanted,
            Instant now,
            Function<String, Optional<Instant>> lostSince,
            BiFunction<String, String, Optional<Instant>> readySince) {
        if (before == null) {
            return List.of();
        }

        Map<String, List<Copy>> copies = next.copies().stream().collect(Collectors.groupingBy(Copy::component));
        Set<String> done = next.choices().stream()
                .filter(choice -> choice.done() != null)
                .map(ClusterChoice::component)
                .collect(Collectors.toSet());
        List<Outage> all = new ArrayList<>();
        for (String component : wanted) {
            List<Copy> own = copies.getOrDefault(component, List.of());
            // a site that is offline keeps running, so it has no outage
            if (!done.contains(component)
                    && Optional.ofNullable(next.runs().get(component))
                            .filter(run -> run.state() != JobRun.State.Started)
                            .isEmpty()
                    && own.stream().noneMatch(copy -> copy.slot().isSite())) {
                Optional<String> servedIn = clusterOf(own, CopyState.Serving);
                List<Outage> outages = Stream.concat(
                                before.outages().stream()
                                        .filter(outage ->
                                                outage.component().equals(component) && isRecent(outage, now)),
                                begun(before, component, servedIn, now, lostSince)
                                        .filter(outage -> !hasSurvivingSibling(before, outage, own))
                                        .stream())
                        .map(outage -> outage.until() == null && servedIn.isPresent()
                                ? ended(outage, servedIn.get(), readySince.apply(component, servedIn.get()), now)
                                : outage)
                        .toList();
                all.addAll(outages.subList(Math.max(0, outages.size() - MAX_PER_COMPONENT), outages.size()));
            }
        }
        return all;
    }

    /** Returns the outage that begins with the next decision, in which the component serves in {@code servedIn}. */
    private static Optional<Outage> begun(
            Decision before,
            String component,
            Optional<String> servedIn,
            Instant now,
            Function<String, Optional<Instant>> lostSince) {
        if (before.openOutage(component) != null) {
            return Optional.empty();
        }
        List<Copy> copies = before.copiesOf(component);
        // a Stranded copy without an outage was decided by an earlier release
        return clusterOf(copies, CopyState.Serving)
                .or(() -> clusterOf(copies, CopyState.Stranded))
                .filter(cluster -> !servedIn.equals(Optional.of(cluster)))
                .flatMap(cluster -> lostSince
                        .apply(cluster)
                        .map(since -> new Outage(component, cluster, true, since, null, null))
                        .or(() -> servedIn.isPresent()
                                ? Optional.empty()
                                : Optional.of(new Outage(component, cluster, false, now, null, null))));
    }

    /**
     * Ends an outage with the first ready pod of the copy that now serves. That pod gets calls seconds before its agent
     * calls the copy Available. Pods that were ready before the outage say nothing about its end.
     */
    private static Outage ended(Outage outage, String cluster, Optional<Instant> readySince, Instant now) {
        return outage.endedAt(
                readySince.filter(ready -> ready.isAfter(outage.since())).orElse(now), cluster);
    }

    /** Whether a copy in another slot than the one that stopped serving served before, and still does. */
    private static boolean hasSurvivingSibling(Decision before, Outage outage, List<Copy> copies) {
        Copy stopped = before.copy(outage.component(), outage.cluster());
        return stopped != null
                && copies.stream()
                        .filter(copy -> copy.state() == CopyState.Serving)
                        .flatMap(copy -> Stream.ofNullable(before.copy(copy.component(), copy.cluster())))
                        .anyMatch(earlier -> earlier.state() == CopyState.Serving
                                && !earlier.slot().equals(stopped.slot()));
    }

    private static boolean isRecent(Outage outage, Instant now) {
        return outage.until() == null || outage.until().plus(Outage.LISTED_FOR).isAfter(now);
    }

    private static Optional<String> clusterOf(List<Copy> copies, CopyState state) {
        return copies.stream()
                .filter(copy -> copy.state() == state)
                .map(Copy::cluster)
                .findFirst();
    }
}
