package io.qonnect.agent.reconcile.fields;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.AgentOwnedFields;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObjectView;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.CronJobHandover;

/**
 * Tells a person's suspension of a CronJob from QONNECT's hold during a move. A person's suspension shows in the owners of
 * {@code spec.suspend}, also while the hold comes on top. After a move it shows in the annotation {@code qonnect.io/held: by-hand}.
 */
public final class CronJobSuspension {
    static final JsonPointer SUSPEND = JsonPointer.compile("/spec/suspend");

    private static final String BY_HAND = "by-hand";

    private CronJobSuspension() {}

    /** Whether a person has suspended a live CronJob, here or in the cluster that it came from. */
    public static boolean isSuspendedByHand(JsonNode live) {
        return live.at(SUSPEND).asBoolean()
                && (hold(live).equals(BY_HAND) || AgentOwnedFields.isOwnedByOthers(live, SUSPEND));
    }

    /** Whether a person has resumed a CronJob whose suspension came along from another cluster. */
    public static boolean isResumedByHand(JsonNode live) {
        return !live.at(SUSPEND).asBoolean()
                && (hold(live).equals(BY_HAND)
                        || (hold(live).isEmpty() && AgentOwnedFields.isOwnedByOthers(live, SUSPEND)));
    }

    /** Whether the agent is about to revert a person's change of {@code suspend}, because the command sets that field. */
    public static boolean isEnforced(Command command, ObjectRef cronJob) {
        return !command.paused()
                && command.objects().stream()
                        .anyMatch(object -> ObjectRef.of(object).equals(cronJob)
                                && object.at(SUSPEND).isBoolean()
                                && hold(object).isEmpty()
                                && !isIgnored(command, object));
    }

    /** Changes a CronJob to apply so that it keeps what a person has decided. A hold for a move always suspends. */
    static void preserve(ObjectNode desired, JsonNode live, Command command) {
        if (!ObjectView.isCronJob(ObjectRef.of(desired))) {
            return;
        }
        String hold = hold(desired);
        if (hold.equals(BY_HAND)) {
            if (isResumedByHand(live)) {
                desired.withObject("/spec").remove("suspend");
            }
        } else if (!hold.isEmpty()) {
            if (hold(live).equals(BY_HAND) && live.at(SUSPEND).asBoolean()) {
                desired.withObject("/metadata/annotations").put(CronJobHandover.HELD, BY_HAND);
            }
        } else if (isIgnored(command, desired)
                && (hold(live).isEmpty() || AgentOwnedFields.isOwnedByOthers(live, SUSPEND))) {
            FieldCopier.copy(desired, live, SUSPEND);
        }
    }

    private static boolean isIgnored(Command command, JsonNode cronJob) {
        return command.ignoreDifferences().stream()
                .anyMatch(fields ->
                        fields.matches(cronJob) && fields.jsonPointers().contains(SUSPEND.toString()));
    }

    private static String hold(JsonNode cronJob) {
        return cronJob.at("/metadata/annotations").path(CronJobHandover.HELD).asText();
    }
}
