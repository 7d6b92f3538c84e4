package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObservedCluster;
import io.qonnect.agent.observe.TestPods;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RunningPodCounterTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final ObjectRef DEPLOYMENT = new ObjectRef("apps/v1", "Deployment", "shop", "web");
    private static final ObjectRef CRON_JOB = new ObjectRef("batch/v1", "CronJob", "shop", "sweep");
    private static final ObjectRef AUTOSCALER =
            new ObjectRef("autoscaling/v2", "HorizontalPodAutoscaler", "shop", "web");

    private final ObservedCluster observed = new ObservedCluster(Clock.systemUTC());

    private void pod(String name, String revision, long millicores, boolean deleting) {
        observed.pod(TestPods.pod(
                OwnershipLabeler.owner(WEB),
                name,
                "node",
                "web-" + revision,
                revision,
                new Resources(millicores, 0, 0, 1),
                false,
                deleting,
                true,
                null));
    }

    private @Nullable Resources counted(int wanted, ObjectRef... objects) {
        ComponentReport report = ComponentReport.builder(WEB, new Stamp(1, 1), 1, CopyCondition.Available)
                .podsScheduled(true)
                .readyReplicas(wanted)
                .wantedReplicas(wanted)
                .build();
        return RunningPodCounter.withRequests(report, List.of(objects), observed)
                .requests();
    }

    @Test
    void addsPodsOfDifferentSizesWithoutThoseThatEnd() {
        pod("small", "1", 100, false);
        pod("large", "2", 900, false);
        pod("ending", "1", 100, true);
        assertThat(counted(2, DEPLOYMENT)).isEqualTo(new Resources(1000, 0, 0, 2));
    }

    @Test
    void saysNothingWhileTheNumberChanges() {
        pod("one", "1", 100, false);
        pod("two", "1", 100, false);
        assertThat(counted(1, DEPLOYMENT)).isNull();
    }

    @Test
    void countsASleepingWorkloadAsNothing() {
        assertThat(counted(0, DEPLOYMENT)).isEqualTo(Resources.ZERO);
        assertThat(counted(0, new ObjectRef("v1", "ConfigMap", "shop", "web"))).isNull();
    }

    @Test
    void countsAComponentWithJobsOnlyIfItHasAnAutoscaler() {
        pod("web", "1", 100, false);
        pod("run", "", 500, false);
        assertThat(counted(1, DEPLOYMENT, CRON_JOB)).isNull();
        assertThat(counted(1, DEPLOYMENT, CRON_JOB, AUTOSCALER)).isEqualTo(new Resources(100, 0, 0, 1));
    }
}
