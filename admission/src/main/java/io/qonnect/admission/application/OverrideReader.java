package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.HookFilter;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.admission.manifest.ManifestReader;
import io.qonnect.kb.application.ClusterOverride;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a component's field {@code overrides}. */
final class OverrideReader {
    private static final int MAX_OVERRIDES = 8;
    private static final int MAX_PATCHES = 32;

    private final ValueChecks checks;
    private final UnresolvedComponent component;

    OverrideReader(ValueChecks checks, UnresolvedComponent component) {
        this.checks = checks;
        this.component = component;
    }

    List<ClusterOverride> read() {
        List<ClusterOverride> overrides = new ArrayList<>();
        for (LocatedValue at : objects(component.at().field("overrides"), MAX_OVERRIDES)) {
            checks.fields(at, List.of("matchLabels", "patches"), List.of());
            Map<String, String> labels = checks.required(at, "matchLabels", "Write it like matchLabels: {cloud: aws}")
                    .map(checks::texts)
                    .orElse(Map.of());
            if (overrides.stream().anyMatch(earlier -> earlier.matches(labels))) {
                checks.add(at.problem(
                        ErrorCodes.VALUE,
                        "matches only clusters that an earlier override matches",
                        "the first match counts, so this one would never apply",
                        "Write it before that override, or remove it"));
            }
            List<LocatedValue> patches = objects(
                    checks.required(at, "patches", "Write the parts of the manifests that differ"), MAX_PATCHES);
            patches.forEach(this::checkPatch);
            ClusterOverride override = new ClusterOverride(
                    labels, patches.stream().map(LocatedValue::value).toList());
            if (checks.problems().isEmpty()) {
                component.manifests().forEach(object -> checkResult(at, object, override.applyTo(object.object())));
            }
            overrides.add(override);
        }
        return overrides;
    }

    private List<LocatedValue> objects(Optional<LocatedValue> list, int most) {
        list.filter(at -> at.value().size() > most)
                .ifPresent(at -> checks.add(at.problem(
                        ErrorCodes.TOO_LARGE,
                        "has " + at.value().size() + " entries",
                        "at most " + most + " are taken",
                        "Map classes and registries at the clusters instead")));
        return list.map(checks::items).orElse(List.of()).stream()
                .limit(most)
                .filter(checks::isObject)
                .toList();
    }

    private void checkPatch(LocatedValue patch) {
        List<Manifest> targets = component.manifests().stream()
                .filter(object -> ClusterOverride.targets(patch.value(), object.object()))
                .toList();
        if (targets.isEmpty()) {
            checks.add(patch.problem(
                    ErrorCodes.VALUE,
                    "names no object of the component",
                    "kind and metadata.name are those of an object under manifests",
                    "Correct it, or move it to the component that lists the object"));
        }
        targets.forEach(object -> new PatchCheck(checks, component.data().isPresent()).check(patch, object));
    }

    /** Reads a patched object like a written one, and reports its problems at the override. */
    private void checkResult(LocatedValue override, Manifest object, JsonNode patched) {
        if (patched.equals(object.object())) {
            return;
        }
        ValueChecks ofResult = new ValueChecks(new ProblemCollector());
        new ManifestReader(
                        ofResult, Optional.of(patched.at("/metadata/namespace").asText()), new HookFilter(false))
                .read(LocatedValue.withoutPosition(
                        Json.mapper().createArrayNode().add(patched)));
        ofResult.problems()
                .list()
                .forEach(problem -> checks.add(override.problem(
                        problem.code(),
                        "changes " + object.id() + " so that " + problem.path().replaceFirst("^\\[0]\\.", "") + " "
                                + problem.found(),
                        problem.allowed(),
                        problem.fix())));
    }
}
