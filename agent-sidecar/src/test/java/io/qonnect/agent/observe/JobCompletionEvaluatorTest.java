package io.qonnect.agent.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobCompletionEvaluatorTest {
    private static final ObjectRef JOB = new ObjectRef("batch/v1", "Job", "shop", "migrate");
    private static final ObjectRef CONFIG = new ObjectRef("v1", "ConfigMap", "shop", "migrate");
    private static final ObjectRef CLAIM = new ObjectRef("v1", "PersistentVolumeClaim", "shop", "migrate");

    private final ObservedCluster observed = new ObservedCluster(Clock.systemUTC());

    private void job(boolean complete) {
        ObjectOwner owner = new ObjectOwner("shop", "shop", "migration");
        observed.workload(new WorkloadView(
                JOB, owner, "7.1", false, true, 0, 0, 0, 0, 0, complete, "", false, null, WorkloadView.Stage.Normal));
    }

    private boolean isDone(CopyCondition condition, List<ObjectRef> objects) {
        ComponentReport report = ComponentReport.builder(
                        ComponentKey.parse("shop/shop/migration"), new Stamp(7, 1), 1, condition)
                .podsScheduled(true)
                .build();
        return JobCompletionEvaluator.withCompletion(report, objects, objects, observed)
                .completed();
    }

    private static List<ObjectRef> with(ObjectRef... others) {
        List<ObjectRef> objects = new ArrayList<>(List.of(others));
        objects.add(JOB);
        return objects;
    }

    @Test
    void isCompleteWithFinishedJobsAndTheirConfiguration() {
        job(true);

        assertThat(isDone(CopyCondition.Available, with(CONFIG, CLAIM))).isTrue();
    }

    /** A CronJob may create a Job every minute, and remembering all of these Jobs would fill the agent's memory. */
    @Test
    void forgetsTheJobsOfACronJob() {
        ObjectOwner owner = new ObjectOwner("shop", "shop", "migration");
        observed.workload(new WorkloadView(
                JOB, owner, "", false, true, 0, 0, 0, 0, 0, true, "", false, null, WorkloadView.Stage.Normal));

        assertThat(observed.workloadGone(JOB)).isNotNull();
        assertThat(observed.finished(JOB)).isNull();
    }

    @Test
    void isNotCompleteWhileAJobRuns() {
        job(false);

        assertThat(isDone(CopyCondition.Available, with())).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"apps/v1, Deployment", "batch/v1, CronJob", "kafka.strimzi.io/v1, Kafka"})
    void isNeverCompleteWithOtherWorkloads(String apiVersion, String kind) {
        job(true);

        ObjectRef other = new ObjectRef(apiVersion, kind, "shop", "x");

        assertThat(isDone(CopyCondition.Available, with(other))).isFalse();
    }

    @Test
    void isNotCompleteWithoutJobsOrBeforeTheApply() {
        job(true);

        assertThat(isDone(CopyCondition.Available, List.of(CONFIG))).isFalse();
        assertThat(isDone(CopyCondition.Progressing, with())).isFalse();
    }
}
