package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.ObjectView;
import io.qonnect.agent.observe.WorkloadView;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests how the agent handles a Deployment that KEDA scales to zero. */
class ScaleToZeroControllerTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final ObjectOwner OWNER = OwnershipLabeler.owner(WEB);
    private static final ObjectRef DEPLOYMENT = new ObjectRef("apps/v1", "Deployment", "shop", "web");
    private static final ObjectRef SCALER = new ObjectRef("keda.sh/v1alpha1", "ScaledObject", "shop", "web");
    private static final String PAUSED = "autoscaling.keda.sh/paused-replicas";

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports reports = new RecordedReports();
    private AgentLoop loop = AgentFixture.started(api, threads, reports);
    private Command command = command(1, "");

    private static Command command(int generation, String scaler) {
        List<JsonNode> objects = Stream.of(
                        "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop}, spec: {}}",
                        "{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: web, namespace: shop},"
                                + " spec: {scaleTargetRef: {name: web}" + scaler + "}}")
                .map(text -> StrictDocumentParser.read(text.getBytes(StandardCharsets.UTF_8))
                        .orElseThrow()
                        .value())
                .toList();
        return Command.builder(WEB, new Stamp(1, generation), generation, Command.Action.Run)
                .replicas(1)
                .objects(objects)
                .build();
    }

    private void run(Command next) {
        command = next;
        loop.onCommand(next);
        loop.watched()
                .object(new ObjectView(
                        SCALER,
                        OWNER,
                        next.stamp().text(),
                        false,
                        ObjectView.Health.Current,
                        null,
                        null,
                        null,
                        false,
                        null));
    }

    private void pods(int wanted, int ready, @Nullable HealthIssue failure) {
        loop.watched()
                .workload(new WorkloadView(
                        DEPLOYMENT,
                        OWNER,
                        command.stamp().text(),
                        false,
                        true,
                        wanted,
                        wanted,
                        wanted,
                        ready,
                        ready,
                        false,
                        "",
                        false,
                        failure,
                        WorkloadView.Stage.Normal));
        loop.onChanged(OWNER);
        threads.pass(3_000);
    }

    private void proveAndSleep() {
        run(command);
        pods(1, 1, null);
        pods(0, 0, null);
    }

    private String pause() {
        return api.find(SCALER)
                .orElseThrow()
                .at("/metadata/annotations")
                .path(PAUSED)
                .asText();
    }

    private ComponentReport last() {
        return reports.components.get(reports.components.size() - 1);
    }

    @Test
    void holdsANewCopyAtOnePodUntilThatPodIsAvailable() {
        run(command);
        pods(0, 0, null);
        assertThat(pause()).isEqualTo("1");
        pods(1, 0, null);
        assertThat(reports.components).extracting(ComponentReport::condition).doesNotContain(CopyCondition.Available);

        pods(1, 1, null);
        assertThat(pause()).isEmpty();
        pods(0, 0, null);

        assertThat(pause()).isEmpty();
        assertThat(last().condition()).isEqualTo(CopyCondition.Available);
        assertThat(last().idle()).isTrue();
    }

    @Test
    void provesEachNewVersionButNotAfterARestart() throws Exception {
        proveAndSleep();
        loop = AgentFixture.started(api, threads, reports);
        run(command);
        pods(0, 0, null);
        assertThat(last().idle()).isTrue();
        assertThat(pause()).isEmpty();

        run(command(2, ""));
        pods(0, 0, null);

        assertThat(last().condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(pause()).isEqualTo("1");
    }

    @Test
    void endsThePauseOfAnEarlierAgentAlsoForAVersionThatNeverSleeps() throws Exception {
        run(command);
        pods(0, 0, null);
        loop = AgentFixture.started(api, threads, reports);

        run(command(2, ", minReplicaCount: 2"));
        pods(1, 1, null);

        assertThat(pause()).isEmpty();
    }

    @Test
    void leavesThePauseOfOthersAlone() {
        run(command);
        ObjectNode paused = Json.mapper().createObjectNode();
        paused.withObject("/metadata/annotations").put(PAUSED, "0");
        api.changedByOthers(SCALER, "kubectl", paused);

        pods(0, 0, null);

        assertThat(pause()).isEqualTo("0");
        assertThat(last().idle()).isTrue();
    }

    @Test
    void staysAvailableWhileItWakesForAWhile() {
        proveAndSleep();

        pods(1, 0, null);
        assertThat(last().condition()).isEqualTo(CopyCondition.Available);
        assertThat(last().idle()).isFalse();

        threads.pass(5 * 60_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Progressing);
    }

    @Test
    void reportsAFaultAtOnceWhileItWakes() {
        proveAndSleep();

        pods(1, 0, HealthIssue.temporary("FailedCreate", "exceeded quota"));

        assertThat(last().condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(last().reason()).isEqualTo("FailedCreate");
    }
}
