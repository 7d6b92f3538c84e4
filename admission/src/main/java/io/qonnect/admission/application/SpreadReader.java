package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.name.LabelSyntax;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Reads a component's field {@code spread}: in how many clusters the component runs, and with how many replicas. */
final class SpreadReader {
    private static final int MAX_OVERRIDES = 32;
    private static final Pattern MEANS_ALL = Pattern.compile("(?i) *(all|every(where)?|each|\\*) *");

    private final ValueChecks checks;

    SpreadReader(ValueChecks checks) {
        this.checks = checks;
    }

    /** Returns the spread of a component; empty when it has none, or its number of clusters is refused. */
    Optional<Spread> read(LocatedValue component) {
        return component.field("spread").filter(this::isObject).flatMap(this::spread);
    }

    private boolean isObject(LocatedValue at) {
        if (!at.value().isObject()) {
            String text = at.value().asText();
            String meant = MEANS_ALL.matcher(text).matches() ? Spread.ALL : text.matches("[1-8]") ? text : "2";
            checks.add(at.wrong(ErrorCodes.TYPE, "it must be an object", "Write spread: {clusters: " + meant + "}"));
        }
        return at.value().isObject();
    }

    private Optional<Spread> spread(LocatedValue at) {
        checks.fields(at, List.of("clusters", "across", "overrides"), List.of());
        Optional<LocatedValue> clusters = checks.required(at, "clusters", "Write clusters: 2, or clusters: All");
        Optional<String> across = at.field("across").flatMap(this::labelKey);
        List<Spread.ReplicaOverride> overrides =
                at.field("overrides").map(this::overrides).orElse(List.of());
        if (clusters.isPresent() && Spread.ALL.equals(clusters.get().value().textValue())) {
            at.field("across")
                    .ifPresent(label -> checks.add(label.wrong(
                            ErrorCodes.CANNOT_BE_SPREAD,
                            "clusters: All takes every matching cluster, whatever its labels",
                            "Remove across, or write a number under clusters")));
            return Optional.of(Spread.all(overrides));
        }
        Optional<Integer> number = clusters.flatMap(this::number);
        if (number.isPresent() && !overrides.isEmpty()) {
            checks.add(at.field("overrides")
                    .orElse(at)
                    .problem(
                            ErrorCodes.CANNOT_BE_SPREAD,
                            "is given with clusters: " + number.get(),
                            "copies that move between clusters have the same size everywhere, so only clusters: All has overrides",
                            "Remove overrides, or write clusters: All"));
        }
        return number.map(count -> Spread.over(count, across.orElse(null)));
    }

    private Optional<Integer> number(LocatedValue at) {
        JsonNode value = at.value();
        if (value.isInt() && value.intValue() >= 1 && value.intValue() <= Spread.MAX_CLUSTERS) {
            return Optional.of(value.intValue());
        }
        checks.add(at.wrong(
                value.isNumber() || value.isTextual() ? ErrorCodes.VALUE : ErrorCodes.TYPE,
                "it must be All, or a whole number from 1 to " + Spread.MAX_CLUSTERS,
                numberRemedy(at)));
        return Optional.empty();
    }

    private static String numberRemedy(LocatedValue at) {
        JsonNode value = at.value();
        if (MEANS_ALL.matcher(value.asText()).matches()
                || DidYouMean.nearest(value.asText(), List.of(Spread.ALL)).isPresent()) {
            return "Write clusters: All";
        }
        if (value.isArray() || (value.isNumber() && value.doubleValue() > Spread.MAX_CLUSTERS)) {
            return "Write clusters: All, and select the clusters under placement.clusterAffinity";
        }
        return value.isInt() && value.intValue() == 0
                ? "Write replicas: 0 to run no pods, or remove spread to run in one cluster"
                : ValueChecks.suggestNumber(at, 1, Spread.MAX_CLUSTERS, true);
    }

    private Optional<String> labelKey(LocatedValue at) {
        Optional<String> key = checks.text(at);
        if (key.isPresent() && !LabelSyntax.isKey(key.get())) {
            checks.add(
                    at.wrong(ErrorCodes.NAME, "it must be the key of one cluster label", "Write it like across: zone"));
            return Optional.empty();
        }
        return key;
    }

    private List<Spread.ReplicaOverride> overrides(LocatedValue at) {
        List<LocatedValue> items = checks.items(at);
        if (items.size() > MAX_OVERRIDES) {
            checks.add(at.problem(
                    ErrorCodes.TOO_LARGE,
                    "has " + items.size() + " entries",
                    "a component has at most " + MAX_OVERRIDES + " overrides",
                    "Give sites of the same size a common label, such as size: large"));
            return List.of();
        }
        List<Spread.ReplicaOverride> overrides = new ArrayList<>();
        for (LocatedValue item : items) {
            Optional.of(item).filter(checks::isObject).flatMap(this::override).ifPresent(override -> {
                if (Spread.all(overrides).replicasFor(override.matchLabels()).isPresent()) {
                    checks.add(item.problem(
                            ErrorCodes.VALUE,
                            "matches only sites that an earlier override matches",
                            "the first match counts, so this one would never apply",
                            "Write it before that override, or remove it"));
                }
                overrides.add(override);
            });
        }
        return overrides;
    }

    private Optional<Spread.ReplicaOverride> override(LocatedValue at) {
        checks.fields(at, List.of("matchLabels", "replicas"), List.of());
        Optional<LocatedValue> selector =
                checks.required(at, "matchLabels", "Write it like matchLabels: {size: large}");
        selector.filter(labels -> labels.value().isObject() && labels.value().isEmpty())
                .ifPresent(labels -> checks.add(labels.problem(
                        ErrorCodes.VALUE,
                        "is empty",
                        "an override names at least one label",
                        "Write the replicas of all other sites in the component's field replicas")));
        Map<String, String> labels = selector.map(checks::texts).orElse(Map.of());
        OptionalInt replicas = checks.required(at, "replicas", "Write how many replicas run at these sites")
                .map(count -> checks.wholeNumber(count, 0, ComponentReader.MAX_REPLICAS))
                .orElse(OptionalInt.empty());
        return labels.isEmpty() || replicas.isEmpty()
                ? Optional.empty()
                : Optional.of(new Spread.ReplicaOverride(labels, replicas.getAsInt()));
    }
}
