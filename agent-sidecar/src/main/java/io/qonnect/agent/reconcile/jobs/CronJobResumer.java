package io.qonnect.agent.reconcile.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.ObjectUpdateApi;
import io.qonnect.agent.reconcile.fields.CronJobSuspension;
import io.qonnect.kb.decision.CronJobHandover;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the last schedule time of a CronJob that is resumed after a move. The time is that of the last run that the
 * previous cluster started. When a CronJob is resumed, Kubernetes starts the newest run that was due after
 * {@code status.lastScheduleTime}, or after the CronJob's creation if that field is not set. If the field were not
 * updated, the CronJob would repeat a run of the previous cluster.
 */
public final class CronJobResumer {
    private static final Logger LOG = LoggerFactory.getLogger(CronJobResumer.class);

    private final ObjectUpdateApi updateApi;
    private final Clock clock;

    public CronJobResumer(ObjectUpdateApi updateApi, Clock clock) {
        this.updateApi = updateApi;
        this.clock = clock;
    }

    /**
     * Sets the last schedule time of a live CronJob if the coming apply resumes the CronJob. Returns the live object as
     * stored afterwards.
     */
    public JsonNode prepare(JsonNode desiredObject, JsonNode live) throws ApiFailure {
        if (!isHeld(live) || isHeld(desiredObject) || CronJobSuspension.isResumedByHand(live)) {
            return live;
        }
        JsonNode annotation = desiredObject.at("/metadata/annotations").path(CronJobHandover.LAST_RUN);
        // if the previous cluster has reported no last run, use the current time, so that every run due so far counts
        // as done
        Instant lastRun = annotation.isTextual()
                ? Instant.parse(annotation.asText())
                : clock.instant().truncatedTo(ChronoUnit.SECONDS);
        JsonNode own = live.at("/status/lastScheduleTime");
        if (own.isTextual() && !Instant.parse(own.asText()).isBefore(lastRun)) {
            return live;
        }
        ObjectRef ref = ObjectRef.of(desiredObject);
        try {
            return updateApi.setLastScheduleTime(ref, live, lastRun);
        } catch (ApiFailure failure) {
            if (!failure.isForbidden()) {
                throw failure;
            }
            LOG.warn(
                    "a CronJob is resumed without its last run and may repeat it; let the agent patch cronjobs/status,"
                            + " as `qonnect rbac` does object={} why={}",
                    ref.text(),
                    failure.getMessage());
            return live;
        }
    }

    private static boolean isHeld(JsonNode object) {
        return object.at("/metadata/annotations").has(CronJobHandover.HELD);
    }
}
