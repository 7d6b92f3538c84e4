package io.qonnect.signals.config;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.reading.ReadingParser;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Checks that the settings of a source are consistent with each other. The definition of a Kamelet cannot express such
 * rules.
 */
final class MetricSourceSettingsCheck {
    private final ValueChecks checks;
    private final LocatedValue source;

    MetricSourceSettingsCheck(ValueChecks checks, LocatedValue source) {
        this.checks = checks;
        this.source = source;
    }

    void check(MetricSourceType type) {
        int problems = checks.problems().size();
        // a template that leaves one of these empty would silently give the values of another area
        List.of("region", "postcode", "zone").forEach(this::notEmpty);
        switch (type) {
            case PROMETHEUS -> prometheus();
            case CSV -> csv();
            case ELECTRICITY_MAPS -> electricityMaps();
            case ENERGY_CHARTS, UK_CARBON_INTENSITY -> {
                oneOf("cluster", "selector");
                atMostOneOf("region", "postcode");
            }
        }
        if (checks.problems().size() == problems) {
            readings();
        }
    }

    private void prometheus() {
        oneOf("query", "preset");
        needs("query", "metric");
        needs("filter", "preset");
        needs("user", "keyFile");
        atMostOneOf("preset", "metric");
        atMostOneOf("preset", "kind");
        if (text("preset").startsWith("istio-")) {
            needs("preset", "component");
        } else {
            atMostOneOf("preset", "component", "componentLabel");
            source.field("workload")
                    .ifPresent(field -> checks.add(field.problem(
                            ErrorCodes.VALUE, "has no effect", "only the presets of Istio use it", "Remove it")));
        }
        if (!text("preset").equals("opencost")) {
            atMostOneOf("preset", "unit");
        }
        if (targetsComponents()) {
            atMostOneOf("component", "componentLabel", "selector");
            atMostOneOf("cluster", "clusterLabel");
        } else {
            oneOf("cluster", "selector", "clusterLabel");
        }
    }

    private void electricityMaps() {
        oneOf("zone", "dataCenters");
        if (has("zone")) {
            oneOf("cluster", "selector");
        } else {
            atMostOneOf("dataCenters", "cluster");
        }
    }

    private void notEmpty(String name) {
        if (source.value().path(name).isNull()) {
            checks.add(source.problem(
                    ErrorCodes.VALUE,
                    "has an empty " + name,
                    "a setting that selects an area needs a value",
                    "Give it one, or remove " + name));
        }
    }

    private void csv() {
        atMostOneOf("cluster", "selector", "zoneLabel");
        source.field("timeZone")
                .filter(zone ->
                        !ZoneId.getAvailableZoneIds().contains(zone.value().asText()))
                .ifPresent(zone -> checks.add(zone.wrong(
                        ErrorCodes.VALUE,
                        "it must be the name of a time zone",
                        "Write timeZone: Europe/Berlin or UTC")));
    }

    /**
     * Validates name, subject, metric and unit with the parser of the Streams process, so that Streams will not reject
     * them.
     */
    private void readings() {
        ObjectNode sample = JsonNodeFactory.instance
                .objectNode()
                .put("source", text("name"))
                .put("value", 1);
        if (targetsComponents()) {
            sample.put("metric", ServiceReading.LATENCY).put("unit", "ms").put("component", "any/any/any");
        } else {
            sample.put("metric", Metric.COST.id()).put("unit", "EUR/h");
            if (!has("selector")) {
                sample.put("cluster", "any");
            }
        }
        if (has("metric")) {
            sample.remove("unit");
        }
        for (String name : List.of("cluster", "selector", "component", "metric", "unit", "kind")) {
            source.field(name).ifPresent(field -> sample.set(name, field.value()));
        }
        for (Problem problem :
                ReadingParser.read(Json.bytes(sample), Instant.EPOCH).problems()) {
            String name = Map.of("source", "name", "value", "unit").getOrDefault(problem.path(), problem.path());
            checks.add(source.field(name)
                    .map(field -> field.wrong(problem.code(), problem.allowed(), problem.fix()))
                    .orElseGet(() ->
                            source.problem(problem.code(), "has no valid " + name, problem.allowed(), problem.fix())));
        }
    }

    private boolean targetsComponents() {
        return has("component") || has("componentLabel");
    }

    private void oneOf(String... names) {
        if (Arrays.stream(names).noneMatch(this::has)) {
            checks.add(source.problem(
                    ErrorCodes.MISSING,
                    "is not complete",
                    "it needs " + DidYouMean.joinWithOr(List.of(names)),
                    "Add one of them"));
        }
        atMostOneOf(names);
    }

    private void atMostOneOf(String... names) {
        List<LocatedValue> presentFields = Arrays.stream(names)
                .flatMap(name -> source.field(name).stream())
                .toList();
        if (presentFields.size() > 1) {
            checks.add(presentFields
                    .get(1)
                    .problem(
                            ErrorCodes.VALUE,
                            "is given with " + presentFields.get(0).key(),
                            "they exclude each other",
                            "Remove one of them"));
        }
    }

    private void needs(String name, String other) {
        if (has(name)) {
            checks.required(source, other, "Add it, because " + name + " needs it");
        }
    }

    private boolean has(String name) {
        return source.field(name).isPresent();
    }

    private String text(String name) {
        return source.value().path(name).asText();
    }
}
