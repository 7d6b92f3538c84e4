package io.qonnect.planner.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Schedules;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes into the CronJobs of a command whether they are suspended for a move, and where their schedule continues. */
public final class CronJobs {
    private CronJobs() {}

    /** Marks an object if it is a CronJob, and removes the marks of an earlier command. */
    static void mark(ObjectNode object, Copy copy) {
        if (!isCronJob(object)) {
            return;
        }
        if (object.at("/metadata/annotations") instanceof ObjectNode annotations) {
            annotations.remove(Schedules.LAST_RUN);
            if (annotations.remove(Schedules.HELD) != null) {
                object.withObject("/spec").remove("suspend");
            }
        }
        Schedules schedules = copy.schedules();
        if (schedules == null || object.at("/spec/suspend").asBoolean()) {
            return;
        }
        String name = object.at("/metadata/name").asText();
        Instant lastRun = schedules.lastRuns().get(name);
        if (schedules.suspended().contains(name)) {
            object.withObject("/spec").put("suspend", true);
            object.withObject("/metadata/annotations").put(Schedules.HELD, "true");
        } else if (lastRun != null) {
            object.withObject("/metadata/annotations").put(Schedules.LAST_RUN, lastRun.toString());
        }
    }

    private static boolean isCronJob(JsonNode object) {
        return object.path("kind").asText().equals("CronJob");
    }

    /** Whether a command may be needed for {@link #amend} or {@link #withKept}. */
    public static boolean areIn(Command command) {
        return command.objects().stream().anyMatch(CronJobs::isCronJob);
    }

    /**
     * Returns a command with the CronJobs that it keeps for another component, as the last command had them. No wish
     * lists them for this copy any more, and yet only its command can suspend them.
     */
    public static Command withKept(Command command, Command last, Copy copy) {
        List<JsonNode> objects = new ArrayList<>(command.objects());
        for (JsonNode object : last.objects()) {
            if (isCronJob(object) && command.keep().contains(ObjectIds.of(object))) {
                ObjectNode kept = object.deepCopy();
                mark(kept, copy);
                objects.add(kept);
            }
        }
        return command.withObjects(objects, command.shared(), command.keep());
    }

    /**
     * Returns the command of a copy whose wish is no longer known, made from its last command. This is how the old copy
     * of a move that a new wish caused is told to suspend its CronJobs.
     *
     * @param superseded whether a newer wish is known, so that no other command will ever come. A suspension then goes
     *     out even if the cluster has missed a command in between, because the next copy waits for it
     * @return null = the copy has changed in more than its CronJobs since that command
     */
    public static @Nullable Command amend(Command last, Copy copy, boolean superseded) {
        Stamp amends = copy.schedules() == null ? null : copy.schedules().amends();
        boolean same = amends != null && !last.stamp().isBelow(amends) && last.generation() == copy.generation();
        if (!same && !(superseded && !copy.suspended().isEmpty())) {
            return null;
        }
        ObjectNode command = Json.mapper().valueToTree(last);
        command.set("stamp", Json.mapper().valueToTree(copy.stamp()));
        command.path("objects").forEach(object -> mark((ObjectNode) object, copy));
        return Json.mapper().convertValue(command, Command.class);
    }
}
