package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Spread;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the fields {@code spread} and {@code rollout} of a document, so that reading them gives the same values. */
final class SpreadFieldWriter {
    private SpreadFieldWriter() {}

    /** Adds the field {@code spread} to a component's node, if the component has one. */
    static void writeSpread(ObjectNode component, @Nullable Spread spread) {
        if (spread == null) {
            return;
        }
        ObjectNode at = component.putObject("spread");
        if (spread.isAll()) {
            at.put("clusters", Spread.ALL);
        } else {
            at.put("clusters", spread.clusters());
        }
        if (spread.across() != null) {
            at.put("across", spread.across());
        }
        for (Spread.ReplicaOverride override : spread.overrides()) {
            ObjectNode item = at.withArray("overrides").addObject();
            ObjectNode labels = item.putObject("matchLabels");
            override.matchLabels().forEach(labels::put);
            item.put("replicas", override.replicas());
        }
    }

    /** Adds the field {@code rollout} to the node of a spec, if the application has one. */
    static void writeRollout(ObjectNode spec, @Nullable RolloutSpec rollout) {
        if (rollout == null) {
            return;
        }
        ObjectNode at = spec.putObject("rollout");
        ArrayNode waves = at.putArray("waves");
        for (RolloutSpec.Wave wave : rollout.waves().isEmpty() ? List.of(RolloutSpec.Wave.ALL) : rollout.waves()) {
            if (wave.hasLabels()) {
                wave.matchLabels().forEach(waves.addObject().putObject("matchLabels")::put);
            } else if (wave.percent()) {
                waves.add(wave.text());
            } else {
                waves.add(wave.amount());
            }
        }
        at.put("soak", rollout.soakSeconds() + "s")
                .put("onFailure", rollout.onFailure().name());
        RolloutSpec.Budget budget = rollout.maxFailures();
        if (budget != null) {
            at.set("maxFailures", budget.percent() ? at.textNode(budget.text()) : at.numberNode(budget.amount()));
        }
    }
}
