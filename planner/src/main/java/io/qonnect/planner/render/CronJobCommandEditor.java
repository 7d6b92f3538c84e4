package io.qonnect.planner.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CronJobHandover;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Updates the CronJobs in a command: suspends them during a move, and records the last run from which their schedule
 * continues.
 */
public final class CronJobCommandEditor {
    private CronJobCommandEditor() {}

    /**
     * Prepares a CronJob's manifest for a move of its schedule between clusters. The CronJob is suspended if
     * {@code copy} says so. Otherwise it is annotated with the time of its last run, if known. Earlier edits by this
     * method are undone first. A CronJob that the user suspended stays suspended, and other kinds are left unchanged.
     */
    static void mark(ObjectNode object, Copy copy) {
        if (!isCronJob(object)) {
            return;
        }
        if (object.at("/metadata/annotations") instanceof ObjectNode annotations) {
            annotations.remove(CronJobHandover.LAST_RUN);
            if (annotations.remove(CronJobHandover.HELD) != null) {
                object.withObject("/spec").remove("suspend");
            }
        }
        CronJobHandover schedules = copy.schedules();
        if (schedules == null || object.at("/spec/suspend").asBoolean()) {
            return;
        }
        String name = object.at("/metadata/name").asText();
        Instant lastRun = schedules.lastRuns().get(name);
        if (schedules.suspended().contains(name)) {
            object.withObject("/spec").put("suspend", true);
            object.withObject("/metadata/annotations").put(CronJobHandover.HELD, "true");
            return;
        }
        if (schedules.byHand().contains(name)) {
            object.withObject("/spec").put("suspend", true);
            object.withObject("/metadata/annotations").put(CronJobHandover.HELD, CronJobHandover.BY_HAND);
        }
        if (lastRun != null) {
            object.withObject("/metadata/annotations").put(CronJobHandover.LAST_RUN, lastRun.toString());
        }
    }

    private static boolean isCronJob(JsonNode object) {
        return object.path("kind").asText().equals("CronJob");
    }

    /** Whether a command contains CronJobs. If so, keep it for {@link #amend} and {@link #withKeptCronJobs}. */
    public static boolean hasCronJobs(Command command) {
        return command.objects().stream().anyMatch(CronJobCommandEditor::isCronJob);
    }

    /**
     * Adds to a command the CronJobs that a new application version has reassigned to another component, until that
     * component takes them over. They must stay in this command so that the leader can suspend them.
     *
     * @param last the previous command, which supplies the manifests that the spec no longer lists here
     */
    public static Command withKeptCronJobs(Command command, Command last, Copy copy) {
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
     * Reissues the command {@code last} for a newer decision, with its CronJobs suspended or resumed. This is needed
     * when a new application version causes a move. The old cluster must suspend its CronJobs, but its command cannot
     * be rendered again because the old spec is gone.
     *
     * @param superseded whether a newer version is known. If so, a suspension is returned even if {@code last} is
     *     outdated in other ways, because the new cluster waits for the suspension and no other command will follow
     * @return the new command; null = more than the CronJobs has changed since {@code last}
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
