package io.qonnect.client.changes.operation;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.ChangeContext;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Publishes an application again with other weights. Objectives that are not named weigh 0. */
public record SetQos(AppKey application, Map<Objective, Double> weights) implements ApplicationOperation {
    @Override
    public ApplicationChange change(ChangeContext context) {
        return context.replaceNewest(application, context.written(application), weights);
    }

    /** Reads the weights that a user has given by name, as numbers or as text. */
    public static Map<Objective, Double> parseWeights(Map<String, ?> given) {
        Map<Objective, Double> all = new TreeMap<>();
        given.forEach((name, value) -> {
            Objective objective = Objective.named(name)
                    .orElseThrow(() -> RequestFailed.refused("Objective is " + SafeText.quoted(name)
                            + "; it must be one of "
                            + String.join(", ", Objective.byName().keySet()) + ", or a metric such as water.usage."));
            if (all.put(objective, number(name, String.valueOf(value))) != null) {
                throw RequestFailed.refused("cost is given twice; pricing is another name for it.");
            }
        });
        if (all.values().stream().allMatch(weight -> weight == 0)) {
            throw RequestFailed.refused("All weights are 0; at least one must be above 0, such as energy=1.");
        }
        return all;
    }

    private static double number(String name, String text) {
        double value;
        try {
            value = Double.parseDouble(text);
        } catch (NumberFormatException noNumber) {
            value = Double.NaN;
        }
        if (Double.isFinite(value) && value >= 0) {
            return value;
        }
        String found = "is " + SafeText.quoted(text);
        String allowed = "it must be a finite number of at least 0";
        Problem problem = Problem.atPath(ErrorCodes.WEIGHTS, "spec.qos.weights." + name, found, allowed, "");
        throw RequestFailed.refused("Weight of " + name + " " + found + "; " + allowed + ".")
                .causedBy(List.of(problem));
    }
}
