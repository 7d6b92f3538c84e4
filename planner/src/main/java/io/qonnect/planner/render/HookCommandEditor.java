package io.qonnect.planner.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.HookRun;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Leaves only the hooks in a command that are due, so that a copy in another cluster repeats none. */
public final class HookCommandEditor {
    private HookCommandEditor() {}

    /** Returns the command for a run of hooks; a run of null = no hook is due. */
    public static Command forRun(Command command, @Nullable HookRun run) {
        HookStage stage = run == null ? HookStage.Done : run.stage();
        List<JsonNode> objects = due(command.objects(), stage).stream()
                .map(object ->
                        run != null && Hooks.isJob(object) && stage.has(object) ? identified(object, run) : object)
                .toList();
        return command.withObjects(objects, due(command.shared(), stage), command.keep())
                .withHooks(
                        stage.holdsVersion()
                                        || objects.stream().filter(stage::has).anyMatch(Hooks::isJob)
                                ? stage
                                : null);
    }

    /** Returns the objects of a stage. A Job that pods wait for stays as an ordinary Job, or no pod could start again. */
    private static List<JsonNode> due(List<JsonNode> objects, HookStage stage) {
        return objects.stream()
                .filter(object -> !Hooks.isTemporary(object)
                        || stage.has(object)
                        || objects.stream().anyMatch(workload -> Hooks.isAwaitedBy(object, workload)))
                .toList();
    }

    private static JsonNode identified(JsonNode hook, HookRun run) {
        ObjectNode job = hook.deepCopy();
        job.withObject("/metadata/annotations").put(Command.MANIFEST_HASH_ANNOTATION, run.jobId());
        // the Job is the only record of its result until the lead has ended the stage
        job.withObject("/spec").remove("ttlSecondsAfterFinished");
        return job;
    }
}
