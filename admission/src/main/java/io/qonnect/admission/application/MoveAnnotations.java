package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.EntrySplitter;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the annotations {@code move.qonnect.io/COMPONENT: CLUSTER} of an application, which move components by hand.
 * They stand outside the spec, so that handing a component back leaves the spec as its author wrote it.
 */
public final class MoveAnnotations {
    /** The start of such an annotation's key; the component's name follows. */
    public static final String PREFIX = "move.qonnect.io/";

    private MoveAnnotations() {}

    /** Returns the clusters by component, and records a problem for each annotation that names no component that can move, or no cluster. */
    static Map<String, String> read(LocatedValue document, ApplicationSpec spec, ValueChecks checks) {
        Map<String, String> moves = new TreeMap<>();
        List<LocatedValue> annotations = document.field("metadata")
                .flatMap(metadata -> metadata.field("annotations"))
                .map(LocatedValue::fields)
                .orElse(List.of());
        for (LocatedValue at : annotations) {
            if (!at.key().startsWith(PREFIX)) {
                continue;
            }
            Optional<ComponentSpec> component = spec.component(at.key().substring(PREFIX.length()))
                    .filter(named -> !EntrySplitter.isSplitOff(named));
            if (component.isEmpty()) {
                checks.add(at.problem(
                        ErrorCodes.VALUE,
                        "names no component of spec.components",
                        "the key is " + PREFIX + " and the name of a component",
                        "Correct the name, or remove the annotation"));
            } else if (component.get().runsAtAllSites()) {
                checks.add(at.problem(
                        ErrorCodes.CANNOT_BE_SPREAD,
                        "moves " + component.get().name() + ", which has clusters: All",
                        "a site never moves",
                        "Remove the annotation, and select the sites under placement.clusterAffinity"));
            } else {
                checks.dnsLabel(at)
                        .ifPresent(cluster -> moves.put(component.get().name(), cluster));
            }
        }
        return moves;
    }
}
