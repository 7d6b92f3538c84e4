package io.qonnect.planner.selection;

import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.qos.explain.RejectionKind;
import io.qonnect.qos.filter.RejectionCode;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects why no cluster can take a component now, and which clusters the next score sheet must omit. A sheet lists
 * only the best clusters, so an unlisted cluster may fit even if no listed cluster does.
 */
final class ClusterRefusalCollector {
    private static final String FAILED = RejectionKind.FAILED.code();
    private static final String PASSED_OVER = RejectionCode.PASSED_OVER.text();

    private final Map<String, Integer> reasons;
    private final Map<String, String> texts = new TreeMap<>();
    private final Set<String> rejectedClusters = new TreeSet<>();
    private final boolean unlisted;
    private boolean hasLastingReason;
    private boolean needsRelisting;

    /** Collects the refusal reasons of all candidates in the score sheet, after no candidate was chosen. */
    ClusterRefusalCollector(
            ComponentScores scores,
            FailedPlacementAttempts failedAttempts,
            Function<String, @Nullable ExclusionReason> refuses) {
        reasons = new TreeMap<>(scores.reasons());
        unlisted = scores.feasible() > scores.candidates().size();
        // only the lead that asked the Score stage to omit clusters knows their names, so a new lead asks Score to
        // list those clusters again
        needsRelisting = failedAttempts.full().isEmpty() && reasons.containsKey(PASSED_OVER);
        for (CandidateCluster candidate : scores.candidates()) {
            addListed(candidate.cluster(), refuses.apply(candidate.cluster()));
        }
        for (String earlier : failedAttempts.full()) {
            if (!rejectedClusters.contains(earlier)) {
                addOmitted(
                        earlier, refuses.apply(earlier), failedAttempts.failed().get(earlier));
            }
        }
    }

    private void addListed(String cluster, @Nullable ExclusionReason exclusion) {
        String code = exclusion == null ? FAILED : exclusion.code();
        hasLastingReason |= !RejectionCode.isTransient(code);
        reasons.merge(code, 1, Integer::sum);
        rejectedClusters.add(cluster);
    }

    /**
     * Rechecks a cluster that was left out of the scoring because it could not take the component earlier. If it can
     * now, it must be scored again. Otherwise its actual reason is counted in place of the generic reason PassedOver.
     */
    private void addOmitted(String cluster, @Nullable ExclusionReason exclusion, @Nullable String failure) {
        if (exclusion == null && failure == null) {
            needsRelisting = true;
            return;
        }
        rejectedClusters.add(cluster);
        texts.put(cluster, exclusion == null ? String.valueOf(failure) : exclusion.text());
        if (reasons.containsKey(PASSED_OVER)) {
            reasons.computeIfPresent(PASSED_OVER, (code, count) -> count == 1 ? null : count - 1);
            reasons.merge(exclusion == null ? FAILED : exclusion.code(), 1, Integer::sum);
        }
    }

    /** Returns how many clusters cannot take the component, by the code of the reason. */
    Map<String, Integer> reasons() {
        return reasons;
    }

    /** Returns why the omitted clusters cannot take the component, by cluster. */
    Map<String, String> texts() {
        return texts;
    }

    /**
     * Returns the clusters to leave out when the component is scored again, so that other candidates get listed; null =
     * there is no need to score again.
     */
    @Nullable
    Set<String> full() {
        return needsRelisting || (hasLastingReason && unlisted) ? rejectedClusters : null;
    }
}
