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
 * component, and then for the next best candidates while there is space. A spread component lists what its {@link Listing} needs beyond these limits.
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

    /**
     * What the scores of a component must list.
     *
     * @param present the clusters that host the component, or that it may want to join
     * @param needed further candidates that are listed whatever their rank, the most important first
     * @param slots the number of clusters in which the component runs at once
     * @param bytes the space for the component's scores
     */
    record Listing(Set<String> present, Set<String> needed, int slots, int bytes) {
        /** Returns the listing of a component without {@code spread}. */
        static Listing of(Set<String> present) {
            return new Listing(present, Set.of(), 1, BYTES);
        }

        boolean keeps(ScoredCluster scored) {
            return present.contains(scored.cluster()) || needed.contains(scored.cluster());
        }

        /** Raises a limit by the two clusters that each further slot has while it moves. */
        int widen(int limit) {
            return limit + 2 * (slots - 1);
        }
    }

    private ScoreSheetTruncator() {}

    static ComponentScores of(
            String component, List<ScoredCluster> ranked, List<Rejected> rejected, Listing listing, Set<String> full) {
        Set<String> present = listing.present();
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
        List<ClusterRejection> rejections = rejections(no, listing);
        int bytes = listing.bytes() - ScoreSheetSizeEstimator.of(component, reasons, rejections);
        List<ScoredCluster> listed = trimToFit(listed(open, listing), listing, bytes);
        List<CandidateCluster> candidates = candidates(listed, listing, bytes);
        return ComponentScores.withoutOffers(component, candidates, open.size(), reasons, rejections);
    }

    private static Rejected passedOver(String cluster) {
        String text = cluster + " could not take it when the lead tried.";
        return new Rejected(new ClusterRejection(cluster, RejectionCode.PASSED_OVER.text(), text), Integer.MAX_VALUE);
    }

    private static List<ClusterRejection> rejections(List<Rejected> rejected, Listing listing) {
        Set<String> present = listing.present();
        long ofPresent = rejected.stream()
                .filter(r -> present.contains(r.rejection().cluster()))
                .count();
        return rejected.stream()
                .sorted(Comparator.comparing(
                                (Rejected r) -> !present.contains(r.rejection().cluster()))
                        .thenComparing(NEAREST_FIRST))
                .limit(Math.max(REJECTIONS, Math.min(ofPresent, listing.widen(2))))
                .map(Rejected::rejection)
                .map(ScoreSheetSizeEstimator::truncate)
                .toList();
    }

    /**
     * Returns the best candidates. A lower-ranked cluster that hosts the component or is needed is included too, in place
     * of one of the last candidates.
     */
    private static List<ScoredCluster> listed(List<ScoredCluster> ranked, Listing listing) {
        if (ranked.size() <= CANDIDATES) {
            return ranked;
        }
        List<ScoredCluster> rest = ranked.subList(1, ranked.size());
        Set<String> kept = new HashSet<>(listing.needed());
        rest.stream()
                .map(ScoredCluster::cluster)
                .filter(listing.present()::contains)
                .limit(CANDIDATES - 1)
                .forEach(kept::add);
        long roomForOthers = CANDIDATES
                - 1
                - rest.stream().filter(s -> kept.contains(s.cluster())).count();
        List<ScoredCluster> listed = new ArrayList<>(List.of(ranked.get(0)));
        for (ScoredCluster scored : rest) {
            if (kept.contains(scored.cluster())) {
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
    private static List<ScoredCluster> trimToFit(List<ScoredCluster> listed, Listing listing, int bytes) {
        int left = bytes;
        for (ScoredCluster scored : listed) {
            left -= ScoreSheetSizeEstimator.of(scored);
        }
        for (ScoredCluster scored : termsFirst(listed, listing).stream()
                .limit(1L + listing.slots())
                .distinct()
                .toList()) {
            left -= ScoreSheetSizeEstimator.ofTerms(scored);
        }
        List<ScoredCluster> fitting = new ArrayList<>(listed);
        for (int i = fitting.size() - 1; i > 0 && left < 0; i--) {
            if (!listing.keeps(fitting.get(i))) {
                left += ScoreSheetSizeEstimator.of(fitting.remove(i));
            }
        }
        return fitting;
    }

    private static List<CandidateCluster> candidates(List<ScoredCluster> listed, Listing listing, int bytes) {
        int left = bytes;
        for (ScoredCluster scored : listed) {
            left -= ScoreSheetSizeEstimator.of(scored);
        }
        Set<String> withTerms = new HashSet<>();
        for (ScoredCluster scored : termsFirst(listed, listing)) {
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

    private static List<ScoredCluster> termsFirst(List<ScoredCluster> listed, Listing listing) {
        List<ScoredCluster> order = new ArrayList<>(listed.stream().limit(1).toList());
        listed.stream()
                .filter(s -> listing.present().contains(s.cluster()))
                .limit(listing.widen(PRESENT_WITH_TERMS))
                .forEach(order::add);
        listing.needed().stream()
                .limit(listing.widen(1))
                .flatMap(cluster -> listed.stream().filter(s -> s.cluster().equals(cluster)))
                .forEach(order::add);
        order.addAll(listed.stream().skip(1).limit(NEAREST_WITH_TERMS).toList());
        return order;
    }
}
