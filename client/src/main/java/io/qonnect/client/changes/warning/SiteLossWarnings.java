package io.qonnect.client.changes.warning;

import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.component.SlotPlace;
import io.qonnect.client.store.CurrentSpec;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectPassingDetector;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.text.Phrases;
import io.qonnect.qos.filter.ClusterAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Names the sites that lose their copy with a new version. */
public final class SiteLossWarnings {
    /** How many sites a warning names. */
    private static final int MAX_NAMED = 20;

    private SiteLossWarnings() {}

    /**
     * Returns a warning for each component that a version takes out of sites.
     *
     * @param view has the applications and the clusters' profiles. Without decisions, every cluster that matches counts as having a copy
     */
    public static List<Warning> of(AppKey application, ApplicationSpec after, FederationView view) {
        List<ClusterAttributes> clusters = view.profiles().values().stream()
                .filter(ClusterProfile::registered)
                .map(ClusterAttributes::of)
                .map(cluster -> Optional.ofNullable(view.clusters().get(cluster.name()))
                        .map(cluster::with)
                        .orElse(cluster))
                .sorted(Comparator.comparing(ClusterAttributes::name))
                .toList();
        return CurrentSpec.of(application, view.wishes())
                .map(before -> of(
                        before,
                        after,
                        clusters,
                        view.decisionState().decision(application).orElse(null)))
                .orElse(List.of());
    }

    static List<Warning> of(
            ApplicationSpec before,
            ApplicationSpec after,
            List<ClusterAttributes> clusters,
            @Nullable Decision decision) {
        List<Warning> warnings = new ArrayList<>();
        for (ComponentSpec old : before.components()) {
            Set<String> running = SlotPlace.sites(decision, old.name());
            List<String> sites = clusters.stream()
                    .filter(cluster -> decision == null
                            ? old.runsAtAllSites() && cluster.isAllowedFor(old)
                            : running.contains(cluster.name()))
                    .map(ClusterAttributes::name)
                    .toList();
            ComponentSpec next = after.component(old.name()).orElse(null);
            if (sites.isEmpty()) {
                continue;
            }
            boolean inWaves = next != null
                    && next.spread() != null
                    && after.rollout() != null
                    && sites.stream().noneMatch(next.affinity()::isForbiddenByTenant)
                    && !ObjectPassingDetector.passesObjects(before, after, old.name());
            String pace = inWaves ? "in waves" : "at once";
            if (next == null) {
                warnings.add(WarningCode.ALL_SITES_LOST.of(old.name(), pace, names(sites)));
            } else if (next.runsAtAllSites()) {
                ofSelector(next, pace, sites, clusters, decision).ifPresent(warnings::add);
            } else if (old.runsAtAllSites()) {
                ofNumber(next, pace, sites).ifPresent(warnings::add);
            } else {
                warnings.add(WarningCode.REMAINING_SITES_LOST.of(old.name(), pace, names(sites)));
            }
        }
        return warnings;
    }

    private static Optional<Warning> ofSelector(
            ComponentSpec next,
            String pace,
            List<String> sites,
            List<ClusterAttributes> clusters,
            @Nullable Decision decision) {
        Set<String> matching = clusters.stream()
                .filter(cluster -> {
                    Copy copy = decision == null ? null : decision.copy(next.name(), cluster.name());
                    return cluster.isSiteOf(next, copy == null ? null : copy.nodeLabels());
                })
                .map(ClusterAttributes::name)
                .collect(Collectors.toSet());
        List<String> losing =
                sites.stream().filter(site -> !matching.contains(site)).toList();
        return losing.isEmpty()
                ? Optional.empty()
                : Optional.of((matching.isEmpty() ? WarningCode.SITES_LOST_LATER : WarningCode.UNMATCHED_SITES_LOST)
                        .of(
                                next.name(),
                                pace,
                                losing.size(),
                                DisplayFormatter.count(sites.size(), "site"),
                                names(losing)));
    }

    /** Describes a change to a number of clusters. Which sites stay depends on scores that do not exist yet. */
    private static Optional<Warning> ofNumber(ComponentSpec next, String pace, List<String> sites) {
        Spread spread = next.spread();
        int losing = sites.size() - (spread == null ? 1 : spread.clusters());
        return losing <= 0
                ? Optional.empty()
                : Optional.of(WarningCode.SURPLUS_SITES_LOST.of(next.name(), pace, losing, names(sites)));
    }

    private static String names(List<String> sites) {
        return Phrases.firstOf(sites, MAX_NAMED);
    }
}
