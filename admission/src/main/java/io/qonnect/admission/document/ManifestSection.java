package io.qonnect.admission.document;

import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The part of a document that contains manifests. Manifests are parsed by kubectl's rules, with anchors, merge keys and
 * YAML 1.1 words; everything else is strict YAML 1.2.
 */
enum ManifestSection {
    NOWHERE,

    /** The whole document contains manifests, as in a manifest file. */
    EVERYWHERE,

    /**
     * The document is an application. Its manifests are under {@code spec.components[].manifests}, or in the research
     * paper's format under {@code cloud_svc}, {@code fog_svc} and {@code edge_svc}. The values of its chart count too, because Helm reads them by the same rules.
     */
    OF_APPLICATION;

    /** Length of the path {@code spec.components[i].manifests}. {@link #has} needs no deeper path elements. */
    static final int DEPTH = 4;

    private static final List<String> MANIFESTS = List.of("spec", "components", "", "manifests");
    private static final List<String> VALUES = List.of("spec", "source", "values");
    private static final Set<String> TIERS = Set.of("cloud_svc", "fog_svc", "edge_svc");

    /**
     * Whether a position is in the document's manifests, given the first keys of its path (at most {@value #DEPTH}). An
     * empty key represents a list item.
     */
    boolean has(List<String> path) {
        if (this != OF_APPLICATION || path.isEmpty()) {
            return this == EVERYWHERE;
        }
        return path.equals(MANIFESTS) || Collections.indexOfSubList(path, VALUES) == 0 || TIERS.contains(path.get(0));
    }
}
