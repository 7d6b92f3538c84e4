package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads where a component may run: its tiers and its cluster affinity. */
final class PlacementConstraintReader {
    private static final Map<String, Tier> TIERS = tiers();

    private final ValueChecks checks;

    PlacementConstraintReader(ValueChecks checks) {
        this.checks = checks;
    }

    /**
     * Reads the field {@code tier}: {@code cloud}, {@code fog} or {@code edge}, or a list of them in order of
     * preference. Returns an empty list for {@code any}.
     */
    List<Tier> tiers(LocatedValue at) {
        if ("any".equals(at.value().textValue())) {
            return List.of();
        }
        if (!at.value().isArray()) {
            return checks.oneOf(at, TIERS).map(List::of).orElse(List.of());
        }
        List<Tier> tiers = new ArrayList<>();
        for (LocatedValue item : at.items()) {
            Optional<Tier> tier = checks.oneOf(item, TIERS);
            if (tier.isPresent() && tiers.contains(tier.get())) {
                checks.add(item.wrong(ErrorCodes.VALUE, "each tier may be named once", "Remove it"));
            }
            tier.ifPresent(tiers::add);
        }
        if (at.items().isEmpty()) {
            checks.add(
                    at.problem(ErrorCodes.VALUE, "is empty", "it must name a tier", "Write tier: any for all tiers"));
        }
        return tiers;
    }

    ClusterAffinity placement(LocatedValue at) {
        if (!checks.isObject(at)) {
            return ClusterAffinity.ANY;
        }
        checks.fields(at, List.of("clusterAffinity"), UnimplementedFields.PLACEMENT);
        return at.field("clusterAffinity")
                .filter(checks::isObject)
                .map(this::affinity)
                .orElse(ClusterAffinity.ANY);
    }

    private ClusterAffinity affinity(LocatedValue at) {
        checks.fields(at, List.of("clusterNames", "labelSelector", "exclude"), List.of("fieldSelector"));
        Optional<LocatedValue> selector = at.field("labelSelector").filter(checks::isObject);
        selector.ifPresent(s -> checks.fields(s, List.of("matchLabels"), List.of("matchExpressions")));
        return ClusterAffinity.of(
                names(at, "clusterNames"),
                selector.flatMap(s -> s.field("matchLabels")).map(checks::texts).orElse(Map.of()),
                names(at, "exclude"));
    }

    private List<String> names(LocatedValue at, String field) {
        List<String> names = new ArrayList<>();
        at.field(field)
                .map(checks::items)
                .orElse(List.of())
                .forEach(i -> checks.dnsLabel(i).ifPresent(names::add));
        return names;
    }

    private static Map<String, Tier> tiers() {
        Map<String, Tier> tiers = new LinkedHashMap<>();
        List.of(Tier.cloud, Tier.fog, Tier.edge).forEach(t -> tiers.put(t.name(), t));
        return tiers;
    }
}
