package io.qonnect.client.analysis.whatif;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationExporter;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.changes.input.PlacementChange;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces wishes in the input of a dry run as publishing a changed document would, with the clusters that the tenant has
 * now. Each method fails with a {@link RequestFailed} where the real change would be refused.
 */
final class WishEditor {
    private final DryRunSnapshot state;
    private final Set<AppKey> weighed = new HashSet<>();
    private final List<String> commands = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private DryRunInput dryRunInput;

    WishEditor(DryRunSnapshot state, DryRunInput dryRunInput) {
        this.state = state;
        this.dryRunInput = dryRunInput;
    }

    DryRunInput dryRunInput() {
        return dryRunInput;
    }

    /** Gives an application other weights. */
    void apply(WhatIfQuestion.Weights change) {
        Wish wish = find(change.application(), "Weights name no application.");
        AppKey key = wish.application();
        if (!weighed.add(key)) {
            throw RequestFailed.refused("The question changes the weights of " + change.application() + " twice.");
        }
        ObjectNode document = ApplicationExporter.document(key, state.written(wish), Map.of());
        Map<String, Double> weights = Objects.requireNonNullElse(change.weights(), Map.of());
        weights.forEach(document.withObject("/spec/qos/weights")::put);
        ReadResult<Application> read = ApplicationReader.read(Json.bytes(document));
        if (!read.isOk()) {
            throw RequestFailed.refused(read.problems().stream()
                    .map(problem -> change.application() + ": " + withoutPosition(problem))
                    .toList());
        }
        publish(key, read.orElseThrow().spec());
        suggest(wish, new WhatIfQuestion.Weights(key.toString(), weights).command());
    }

    /** Changes the placement rules of an application. */
    void apply(PlacementChange change) {
        Wish wish = find(change.application(), "A placement change names no application.");
        publish(wish.application(), change.applyTo(state.written(wish)));
        suggest(wish, change.command());
    }

    /** Returns the commands that make the changes real. */
    List<String> commands() {
        return commands;
    }

    /** Returns a remark for each change that no command can make. */
    List<String> remarks() {
        return remarks;
    }

    private void suggest(Wish wish, String command) {
        if (wish.owner() == null) {
            commands.add(command);
        } else {
            remarks.add(
                    "A hub owns " + DisplayFormatter.app(wish.application()) + ", so make the change in its resource.");
        }
    }

    private Wish find(@Nullable String name, String ifMissing) {
        if (name == null) {
            throw RequestFailed.refused(ifMissing);
        }
        return dryRunInput.wishes().values().stream()
                .filter(wish -> !wish.deleted())
                .filter(wish -> name.equals(wish.application().toString())
                        || name.equals(DisplayFormatter.app(wish.application())))
                .findFirst()
                .orElseThrow(() -> RequestFailed.refused("There is no application " + SafeText.quoted(name) + "."));
    }

    private void publish(AppKey key, ApplicationSpec spec) {
        state.forbiddenComponent(key, spec).ifPresent(component -> {
            throw RequestFailed.refused(key + " cannot be published: its tenant may use none of the clusters that "
                    + component.name() + " names.");
        });
        dryRunInput = dryRunInput.with(
                dryRunInput.accepted(key, state.clusterLimit(key.namespace()).applyTo(spec)));
    }

    /** Returns a problem without its line number, because the document was generated and not written by the user. */
    private static String withoutPosition(Problem problem) {
        String path = problem.path().replace("spec.qos.", "");
        return Problem.atPath(problem.code(), path, problem.found(), problem.allowed(), problem.fix())
                .sentence();
    }
}
