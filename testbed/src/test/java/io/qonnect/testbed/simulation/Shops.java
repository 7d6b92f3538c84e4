package io.qonnect.testbed.simulation;

import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.ProviderBinding;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Creates decisions of one application for tests of the rules. */
public final class Shops {
    private static final Stamp STAMP = new Stamp(2, 1);

    private Shops() {}

    /**
     * Returns a decision with the given copies.
     *
     * @param homes cluster with the data of each component, by component name
     */
    public static Decision decision(Map<String, String> homes, Copy... copies) {
        return Decision.change(STAMP, "term", "qonnect", Instant.EPOCH, "lead-1")
                .application(AppKey.parse("shop"))
                .generation(1)
                .copies(List.of(copies))
                .homes(homes)
                .build();
    }

    public static Copy copy(String component, String cluster, CopyState state, ProviderBinding... bindings) {
        return Copy.builder(component, cluster, state, STAMP)
                .generation(1)
                .replicas(1)
                .request(Resources.ZERO)
                .bindings(List.of(bindings))
                .wasAvailable(true)
                .reason("a test")
                .build();
    }
}
