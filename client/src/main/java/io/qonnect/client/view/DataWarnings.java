package io.qonnect.client.view;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.DataObjects;
import io.qonnect.kb.application.DataSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Remarks on the components that have {@code data}, or that gain or lose it with a version. */
final class DataWarnings {
    private DataWarnings() {}

    /** Returns a remark for each component whose store the application does not provide. */
    static List<String> ofDocument(ApplicationSpec spec) {
        List<String> remarks = new ArrayList<>();
        for (ComponentSpec component : spec.components()) {
            DataSpec data = component.data();
            if (data != null
                    && DataObjects.of(spec, component).stream()
                            .map(DataObjects::secretOf)
                            .noneMatch(Optional.of(data.store())::equals)) {
                remarks.add("No component lists the Secret " + data.store() + ", so each cluster that the data of "
                        + component.name()
                        + " moves from or to must have it in the application's namespace, with the keys "
                        + String.join(", ", DataSpec.REQUIRED_KEYS) + ".");
            }
        }
        return remarks;
    }

    /** Returns a remark for each running component that gains or loses {@code data}. */
    static List<String> ofChange(ApplicationSpec before, ApplicationSpec after) {
        List<String> remarks = new ArrayList<>();
        for (ComponentSpec next : after.components()) {
            before.component(next.name()).ifPresent(current -> {
                if (current.data() == null && next.data() != null) {
                    remarks.add("Adding data restarts the pods of " + next.name()
                            + " once: from then on they start only where their data is current.");
                } else if (current.data() != null && next.data() == null) {
                    remarks.add(
                            "Removing data restarts the pods of " + next.name()
                                    + " once. Its data no longer follows it, and excluding its cluster by name gives the data up.");
                }
            });
        }
        return remarks;
    }
}
