package io.qonnect.cli.command.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimUsage;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ManifestKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Describes the components that were made of a source, for a dry run. */
final class ComponentSummary {
    private ComponentSummary() {}

    static List<String> lines(ApplicationSpec spec) {
        ClaimUsage claims = new ClaimUsage(spec);
        return spec.components().stream()
                .map(component -> "Component " + component.name() + " (" + mobility(spec, claims, component) + "): "
                        + content(component))
                .toList();
    }

    private static String mobility(ApplicationSpec spec, ClaimUsage usage, ComponentSpec component) {
        List<String> claims = Stream.concat(
                        usage.listed(component.name()).stream(), usage.borrowed(component.name()).stream())
                .filter(spec::pins)
                .toList();
        if (component.runsAtAllSites()) {
            return "at each site";
        }
        if (component.affinity().clusterNames().size() == 1) {
            return "pinned to " + component.affinity().clusterNames().get(0) + " by its clusterAffinity";
        }
        if (component.entry() != null) {
            return "an entry";
        }
        return claims.isEmpty()
                ? "free to move"
                : (component.data() == null ? "pinned by" : "moves with")
                        + (claims.size() == 1 ? " the PVC " : " the PVCs ")
                        + String.join(", ", claims);
    }

    private static String content(ComponentSpec component) {
        List<JsonNode> hooks = component.hookJobs();
        List<String> parts = new ArrayList<>(component.manifests().stream()
                .filter(object -> !ManifestKind.podTemplate(object).isMissingNode())
                .map(object -> (hooks.contains(object) ? "hook " : "") + ObjectIds.of(object))
                .toList());
        int others = component.manifests().size() - parts.size();
        if (others > 0) {
            parts.add(DisplayFormatter.count(others, parts.isEmpty() ? "object" : "other object"));
        }
        return String.join(", ", parts);
    }
}
