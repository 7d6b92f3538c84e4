package io.qonnect.client.status.explain;

import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.PendingComponent;
import io.qonnect.kb.score.ClusterRejection;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.qos.explain.RejectionKind;
import io.qonnect.qos.filter.ClusterAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Says at which clusters a component with {@code clusters: All} runs, and why not at the others. Scores play no part in that. */
public final class SiteExplainer {
    /** How many clusters an explanation names for each reason. */
    private static final int MAX_EXAMPLES = 8;

    private SiteExplainer() {}

    /** Returns each registered cluster that has no copy, with the reason, by name. */
    public static List<ClusterRejection> exceptions(
            ComponentSpec component, @Nullable Decision decision, Collection<ClusterRecords> clusters) {
        Map<String, ClusterRejection> exceptions = new TreeMap<>();
        for (ClusterRecords cluster : clusters) {
            attributes(cluster)
                    .flatMap(attributes -> attributes.mismatch(component))
                    .ifPresent(no -> exceptions.put(
                            cluster.name(),
                            new ClusterRejection(cluster.name(), no.code().text(), no.text())));
        }
        for (PendingComponent pending : decision == null ? List.<PendingComponent>of() : decision.pending()) {
            String site = pending.slot().site();
            if (site != null && pending.component().equals(component.name())) {
                String code = pending.reasons().keySet().stream().findFirst().orElse(RejectionKind.OTHER.code());
                exceptions.put(site, new ClusterRejection(site, code, pending.message()));
            }
        }
        exceptions.keySet().removeAll(SlotPlace.sites(decision, component.name()));
        return List.copyOf(exceptions.values());
    }

    private static Optional<ClusterAttributes> attributes(ClusterRecords cluster) {
        ClusterProfile profile = cluster.profile();
        return Optional.ofNullable(cluster.registration())
                .map(registration -> (profile == null
                                ? new ClusterAttributes(
                                        cluster.name(), registration.tier(), Map.of(), List.of(), false, Set.of())
                                : ClusterAttributes.of(profile))
                        .with(registration));
    }

    /** Returns the exceptions as scores without candidates, which readers already know how to group by reason. */
    static ComponentScores asScores(String component, int sites, List<ClusterRejection> exceptions) {
        Map<String, Integer> reasons = new TreeMap<>();
        List<ClusterRejection> examples = new ArrayList<>();
        for (ClusterRejection exception : exceptions) {
            if (reasons.merge(exception.code(), 1, Integer::sum) <= MAX_EXAMPLES) {
                examples.add(exception);
            }
        }
        return ComponentScores.withoutOffers(component, List.of(), sites, reasons, examples);
    }

    /** Returns the sentence that sums up where a component runs. */
    public static String summary(String component, int sites) {
        return component + " runs at " + DisplayFormatter.count(sites, "site")
                + ": wherever its tiers and affinity allow. Weights and constraints do not apply, and a site never moves.";
    }
}
