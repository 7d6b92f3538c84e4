package io.qonnect.testbed.simulation.users;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClaimPolicy;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.testbed.simulation.model.SimManifests;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * How one version of an application uses its only claim, read from the manifests without the product's code.
 *
 * @param users the components whose pods mount the claim, or for whose custom resource an operator creates it
 * @param lister the component that lists the claim; null = none
 * @param byOperator whether an operator creates the claim, so that leads know it only from reports
 * @param freed whether {@code spec.claims} says that the claim keeps no component in its cluster
 * @param followsUse false for a version that an earlier release accepted
 */
public record ClaimUse(
        Set<String> users, @Nullable String lister, boolean byOperator, boolean freed, boolean followsUse) {

    private static final ClaimUse NONE = new ClaimUse(Set.of(), null, false, false, true);

    static ClaimUse of(Optional<ApplicationSpec> version) {
        return version.map(ClaimUse::read).orElse(NONE);
    }

    private static ClaimUse read(ApplicationSpec spec) {
        Set<String> users = new TreeSet<>();
        String lister = null;
        boolean byOperator = false;
        for (ComponentSpec component : spec.components()) {
            for (JsonNode manifest : component.manifests()) {
                byOperator |= SimManifests.isDatabase(manifest);
                if (SimManifests.isDatabase(manifest)
                        || manifest.path("spec")
                                        .path("template")
                                        .path("spec")
                                        .path("volumes")
                                        .findValue("claimName")
                                != null) {
                    users.add(component.name());
                } else if (manifest.path("kind").asText().equals("PersistentVolumeClaim")) {
                    lister = component.name();
                }
            }
        }
        boolean freed = spec.claims().values().stream().anyMatch(policy -> policy != ClaimPolicy.Pinned);
        return new ClaimUse(users, lister, byOperator, freed, spec.followsUse());
    }

    /** Whether the use of the claim keeps a component in its cluster, even if that cluster is lost. */
    public boolean pins(String component) {
        return followsUse && !freed && users.contains(component);
    }

    /** Whether a component makes no voluntary move, but fails over as it did in the earlier release. */
    public boolean holds(String component) {
        return !followsUse && users.contains(component) && !component.equals(lister);
    }

    /** Whether a component must run where the lister of the claim runs. */
    public boolean followsLister(String component) {
        return followsUse && lister != null && users.contains(component) && !component.equals(lister);
    }
}
