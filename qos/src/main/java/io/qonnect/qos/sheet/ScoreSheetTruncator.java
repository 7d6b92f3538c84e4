package io.qonnect.qos.sheet;

import io.qonnect.kb.score.CandidateCluster;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.qos.filter.RejectionCode;
import io.qonnect.qos.sheet.FeasibilityResult.Rejected;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Selects what a score sheet lists for a component. The listing has at most {@value #CANDIDATES} candidates, at most
 * {@value #REJECTIONS} rejections, and at most {@value #BYTES} bytes of JSON. The candidates include the clusters that
 * host the component. Per-objective scores are included for the best candidate and the clusters that host the
 * component, and then for the next best candidates while there is space.
 */
final class ScoreSheetTruncator {
    static final int CANDIDATES = 32;
    static final int REJECTIONS = 8;
    static final int BYTES = 8 * 1024;

    private static final int NEAREST_WITH_TERMS = 4;
    private static final int PRESENT_WITH_TERMS = 4;
    private static final Comparator<Rejected> NEAREST_FIRST = Comparator.comparingInt(Rejected::passed)
            .reversed()
            .thenComparing(r -> r.rejection().cluster());

    private ScoreSheetTruncator() {}

    static ComponentScores of(
            String component,
            List<ScoredCluster> ranked,
            List<Rejected> rejected,
            Set<String> present,
            Set<String> full) {
        List<Rejected> no = new ArrayList<>(rejected);
        List<ScoredCluster> open = new ArrayList<>(ranked.size());
        for (ScoredCluster scored : ranked) {
            if (full.contains(scored.cluster()) && !present.contains(scored.cluster())) {
                no.add(passedOver(scored.cluster()));
            } else {
                open.add(scored);
            }
        }
        Map<String, Integer> reasons = new TreeMap<>();
        no.forEach(r -> reasons.merge(r.rejection().code(), 1, Integer::sum));
        List<ClusterRejection> rejections = rejections(no, present);
        int bytes = BYTES - ScoreSheetSizeEstimator.of(component, reasons, rejections);
        List<ScoredCluster> listed = trimToFit(listed(open, present), present, bytes);
        List<CandidateCluster> candidates = candidates(listed, present, bytes);
        return new ComponentScores(component, candidates, open.size(), reasons, rejections);
    }

    private static Rejected passedOver(String cluster) {
        String text = cluster + " could not take it when the lead tried.";
        return new Rejected(new ClusterRejection(cluster, RejectionCode.PASSED_OVER.text(), text), Integer.MAX_VALUE);
    }

    private static List<ClusterRejection> rejections(List<Rejected> rejected, Set<String> present) {
        return rejected.stream()
                .sorted(Comparator.comparing(
                                (Rejected r) -> !present.contains(r.rejection().cluster()))
                        .thenComparing(NEAREST_FIRST))
                .limit(REJECTIONS)
                .map(Rejected::rejection)
                .map(ScoreSheetSizeEstimator::truncate)
                .toList();
    }

    /**
     * Returns the best candidates. A lower-ranked cluster that hosts the component is included too, in place of one of
     * the last candidates.
     */
    private static List<ScoredCluster> listed(List<ScoredCluster> ranked, Set<String> present) {
        if (ranked.size() <= CANDIDATES) {
            return ranked;
        }
        int withCopy = (int) ranked.stream()
                .skip(1)
                .filter(s -> present.contains(s.cluster()))
                .count();
        int roomForOthers = CANDIDATES - 1 - withCopy;
        List<ScoredCluster> listed = new ArrayList<>(List.of(ranked.get(0)));
        for (ScoredCluster scored : ranked.subList(1, ranked.size())) {
            if (listed.size() == CANDIDATES) {
                break;
            }
            if (present.contains(scored.cluster())) {
                listed.add(scored);
            } else if (roomForOthers > 0) {
                listed.add(scored);
                roomForOthers--;
            }
        }
        return listed;
    }

    /**
     * Drops the last candidates if the score sheet would otherwise have no space for the per-objective values that are
     * needed to compute the gain of a move.
     */
    private static List<ScoredCluster> trimToFit(List<ScoredCluster> listed, Set<String> present, int bytes) {
        int left = bytes;
        for (ScoredCluster scored : listed) {
            left -= ScoreSheetSizeEstimator.of(scored);
        }
        for (ScoredCluster scored :
                termsFirst(listed, present).stream().limit(2).distinct().toList()) {
            left -= ScoreSheetSizeEstimator.ofTerms(scored);
        }
        List<ScoredCluster> fitting = new ArrayList<>(listed);
        for (int i = fitting.size() - 1; i > 0 && left < 0; i--) {
            if (!present.contains(fitting.get(i).cluster())) {
                left += ScoreSheetSizeEstimator.of(fitting.remove(i));
            }
        }
        return fitting;
    }

    private static List<CandidateCluster> candidates(List<ScoredCluster> listed, Set<String> present, int bytes) {
        int left = bytes;
        for (ScoredCluster scored : listed) {
            left -= ScoreSheetSizeEstimator.of(scored);
        }
        Set<String> withTerms = new HashSet<>();
        for (ScoredCluster scored : termsFirst(listed, present)) {
            int size = ScoreSheetSizeEstimator.ofTerms(scored);
            if (size > left) {
                break;
            }
            if (withTerms.add(scored.cluster())) {
                left -= size;
            }
        }
        return listed.stream()
                .map(s -> s.candidate(withTerms.contains(s.cluster())))
                .toList();
    }

    private static List<ScoredCluster> termsFirst(List<ScoredCluster> listed, Set<String> present) {
        List<ScoredCluster> order = new ArrayList<>(listed.stream().limit(1).toList());
        listed.stream()
                .filter(s -> present.contains(s.cluster()))
                .limit(PRESENT_WITH_TERMS)
                .forEach(order::add);
        order.addAll(listed.stream().skip(1).limit(NEAREST_WITH_TERMS).toList());
        return order;
    }
}
