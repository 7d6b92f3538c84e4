package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.CronJobView;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.ObjectView;
import io.qonnect.agent.observe.OperatorManagedPods;
import io.qonnect.agent.observe.PodView;
import io.qonnect.agent.observe.StabilityPeriod;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the reports on a component whose state changes although none of its own objects changes. */
class UnannouncedChangesTest {
    private static final ComponentKey METER = ComponentKey.parse("shop/shop/meter");
    private static final Stamp STAMP = new Stamp(7, 1);
    private static final ObjectRef INTEGRATION = new ObjectRef("camel.apache.org/v1", "Integration", "shop", "tick");
    private static final ObjectOwner OF_PODS = ObjectOwner.ofOperated("shop", "tick");

    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports reports = new RecordedReports();
    private final AgentLoop loop = AgentFixture.started(new InMemoryMemberApi(), threads, reports);

    private void run(ObjectRef ref, @Nullable CronJobView cronJob) {
        ObjectNode object = Json.mapper()
                .createObjectNode()
                .put("apiVersion", ref.apiVersion())
                .put("kind", ref.kind());
        object.putObject("metadata").put("name", ref.name()).put("namespace", ref.namespace());
        loop.onCommand(Command.builder(METER, STAMP, 1, Command.Action.Run)
                .replicas(1)
                .objects(List.of(object))
                .build());
        ObjectOwner owner = OwnershipLabeler.owner(METER);
        loop.watched()
                .object(new ObjectView(
                        ref,
                        owner,
                        STAMP.text(),
                        false,
                        ObjectView.Health.Current,
                        cronJob == null ? new OperatorManagedPods(OF_PODS, 1, true, "", null, null, null, null) : null,
                        null,
                        null,
                        false,
                        cronJob));
        loop.onChanged(owner);
    }

    private void pod(boolean ready) {
        List<StabilityPeriod> trials =
                List.of(StabilityPeriod.ofFirst(threads.clock().instant(), false));
        loop.watched()
                .pod(new PodView(
                        OF_PODS,
                        "tick-1-a",
                        "n1",
                        "tick-1",
                        "1",
                        Resources.ZERO,
                        false,
                        false,
                        ready,
                        null,
                        trials,
                        null,
                        List.of(),
                        null,
                        Map.of(),
                        0,
                        false));
        loop.onChanged(OF_PODS);
    }

    private ComponentReport last() {
        return reports.components.get(reports.components.size() - 1);
    }

    @Test
    void followsThePodOfAnIntegrationUntilItIsStable() {
        pod(false);
        run(INTEGRATION, null);
        threads.pass(10_000);
        pod(true);
        threads.pass(3_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Progressing);

        threads.pass(1_500);
        assertThat(last().condition()).isEqualTo(CopyCondition.Available);

        pod(false);
        assertThat(last().condition()).isEqualTo(CopyCondition.Progressing);
    }

    @Test
    void confirmsASuspensionOnceTheControllerMustHaveSeenIt() {
        run(
                new ObjectRef("batch/v1", "CronJob", "shop", "bill"),
                new CronJobView(true, Instant.EPOCH, null, List.of(), false));
        assertThat(last().workOrNone().schedules())
                .containsExactly(TestRecords.schedule("bill", false, null, Instant.EPOCH));

        threads.pass(2_500);
        assertThat(last().workOrNone().schedules())
                .containsExactly(TestRecords.schedule("bill", true, null, Instant.EPOCH));
        threads.pass(ComponentReporter.DETAILS_DELAY.toMillis());
        assertThat(threads.idle()).isTrue();
    }
}
