package io.qonnect.agent.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.CreatedJob;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.claims.ObjectDeleter;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.InventoryEditor;
import io.qonnect.agent.reconcile.command.JobRunPolicy;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.ObjectScope;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.report.ComponentReport;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs the hooks of one stage in order. Each attempt goes as far as the next unfinished Job; the Jobs in the cluster are the only state. */
final class HookRunner {
    private final MemberClusterApi api;
    private final OwnershipLabeler objectLabels;
    private final ComponentApplier applier;
    private final Command command;
    private final InventoryEditor editor;
    private final ObjectDeleter deleter;

    HookRunner(
            MemberClusterApi api,
            OwnershipLabeler objectLabels,
            ComponentApplier applier,
            Command command,
            InventoryEditor editor,
            ObjectDeleter deleter) {
        this.api = api;
        this.objectLabels = objectLabels;
        this.applier = applier;
        this.command = command;
        this.editor = editor;
        this.deleter = deleter;
    }

    CommandOutcome run(HookStage stage) throws ApiFailure {
        List<JsonNode> hooks = stage.hooksAmong(command.objects());
        List<JsonNode> ordinary = command.objects().stream()
                .filter(object -> !hooks.contains(object))
                .toList();
        Optional<CommandOutcome> unfinished = apply(stage.holdsVersion() ? missingPrerequisites(ordinary) : ordinary);
        for (int i = lastStarted(hooks); i < hooks.size() && unfinished.isEmpty(); i++) {
            JsonNode hook = hooks.get(i);
            unfinished = Hooks.isJob(hook) ? runJob(hook, stage) : apply(List.of(hook));
        }
        return unfinished.orElseGet(() -> outcome(
                CommandOutcome.Phase.Hooks,
                ComponentReport.HOOKS_DONE,
                "it waits until the " + stage + " hooks of all components have succeeded"));
    }

    /** Returns the configuration that hooks may need and the cluster lacks. Policies are among it unless pods of an old version would be subject to them. */
    private List<JsonNode> missingPrerequisites(List<JsonNode> ordinary) throws ApiFailure {
        Iterator<Optional<JsonNode>> live =
                api.findAll(ordinary.stream().map(ObjectRef::of).toList()).iterator();
        List<JsonNode> missing = new ArrayList<>();
        boolean hasWorkloads = false;
        for (JsonNode object : ordinary) {
            if (live.next().isEmpty()) {
                missing.add(object);
            } else {
                hasWorkloads |= !ManifestKind.podTemplate(object).isMissingNode();
            }
        }
        boolean takesPolicies = !hasWorkloads;
        return missing.stream()
                .filter(object -> {
                    String id = ObjectIds.of(object);
                    return ObjectScope.isPolicy(id)
                            ? takesPolicies && ObjectScope.outlastsPods(id)
                            : ObjectIds.mayBeShared(id);
                })
                .toList();
    }

    /** Returns the position of the last Job that has begun. All hooks before that Job have succeeded, even if somebody has deleted them. */
    private int lastStarted(List<JsonNode> hooks) throws ApiFailure {
        for (int i = hooks.size() - 1; i > 0; i--) {
            JsonNode hook = hooks.get(i);
            if (Hooks.isJob(hook)
                    && api.get(ObjectRef.of(hook))
                            .filter(live -> JobRunPolicy.hasSameManifest(live, hook))
                            .isPresent()) {
                return i;
            }
        }
        return 0;
    }

    /** Starts a Job unless it has begun; empty = the Job has succeeded. */
    private Optional<CommandOutcome> runJob(JsonNode job, HookStage stage) throws ApiFailure {
        ObjectRef ref = ObjectRef.of(job);
        String title = "the " + stage + " hook " + ref.text();
        JsonNode live = api.get(ref).orElse(null);
        Optional<CommandOutcome> other = Optional.empty();
        if (live == null) {
            Map<String, CreatedJob> jobs = new TreeMap<>(editor.entry().jobs());
            jobs.remove(ref.name());
            editor.update(entry -> entry.withJobs(jobs));
            other = apply(List.of(job));
        } else if (!JobRunPolicy.hasSameManifest(live, job)) {
            other = removeEarlier(ref, live);
        } else if (hasCondition(live, "Complete")) {
            return Optional.empty();
        } else if (hasCondition(live, "Failed")) {
            return Optional.of(
                    outcome(
                            CommandOutcome.Phase.Refused,
                            ComponentReport.HOOK_FAILED,
                            title
                                    + " has failed. Read its log, then publish a correction, roll back, or retry with `qonnect resume`"));
        }
        return other.or(
                () -> Optional.of(outcome(CommandOutcome.Phase.Hooks, ComponentReport.HOOK_RUNS, title + " runs")));
    }

    /** Deletes the Job of an earlier run. That may be a finished hook that Helm has left before the release was adopted. */
    private Optional<CommandOutcome> removeEarlier(ObjectRef ref, JsonNode live) throws ApiFailure {
        boolean leftByHelm = Hooks.isJob(live)
                && !OwnershipLabeler.isOurs(live)
                && (hasCondition(live, "Complete") || hasCondition(live, "Failed"));
        Optional<CommandOutcome> obstacle = new CommandConflictChecker(api, objectLabels)
                .first(
                        command.withAdopt(command.adopt() || leftByHelm),
                        editor.inventory(),
                        Map.of(ref, Optional.of(live)));
        if (obstacle.isEmpty()) {
            deleter.deleteToReplace(live, () -> api.deleteAfterPods(ref, live), "its hook runs again");
        }
        return obstacle;
    }

    private static boolean hasCondition(JsonNode job, String type) {
        return job.at("/status/conditions")
                .valueStream()
                .anyMatch(condition -> condition.path("type").asText().equals(type)
                        && condition.path("status").asText().equals("True"));
    }

    private Optional<CommandOutcome> apply(List<JsonNode> objects) throws ApiFailure {
        return applier.attempt(
                        command.withObjects(objects, command.shared(), command.keep()), Map.of(), editor, deleter)
                .apply();
    }

    private CommandOutcome outcome(CommandOutcome.Phase phase, String reason, String message) {
        return CommandOutcome.of(phase, editor.inventory(), reason, message);
    }
}
