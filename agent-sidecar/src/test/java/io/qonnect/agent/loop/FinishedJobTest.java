package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.HealthIssue;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.WorkloadView;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a Job with {@code ttlSecondsAfterFinished}, which Kubernetes deletes once it has finished. */
class FinishedJobTest {
    private static final ComponentKey MIGRATION = ComponentKey.parse("shop/shop/migration");
    private static final ObjectRef JOB = new ObjectRef("batch/v1", "Job", "shop", "migrate");
    private static final ObjectRef CONFIG = new ObjectRef("v1", "ConfigMap", "shop", "migrate");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports reports = new RecordedReports();
    private AgentLoop loop = AgentFixture.started(api, threads, reports);

    @BeforeEach
    void createTheJob() {
        loop.onCommand(run(1, 1, "v1"));
        assertThat(last().condition()).as("not seen yet").isEqualTo(CopyCondition.Progressing);
    }

    @Test
    void staysCompleteWhenTheClusterDeletesIt() {
        taken();

        assertThat(last().condition()).isEqualTo(CopyCondition.Available);
        assertThat(last().completed()).isTrue();
        assertThat(api.find(JOB)).isEmpty();
    }

    @Test
    void doesNotRunAgainAfterARestart() {
        taken();

        loop = AgentFixture.started(api, threads, reports);
        assertThat(last().condition()).isEqualTo(CopyCondition.Available);
        assertThat(last().completed()).isTrue();
        loop.onCommand(run(1, 1, "v1"));
        threads.pass(60_000);

        assertThat(api.find(JOB)).isEmpty();
        assertThat(last().condition()).isEqualTo(CopyCondition.Available);
    }

    @Test
    void doesNotRunAgainWhenOtherObjectsAreRestored() {
        taken();
        loop.onDeleted(CONFIG, api.deletedByOthers(CONFIG));
        threads.pass(10_000);

        assertThat(api.find(CONFIG)).isPresent();
        assertThat(api.find(JOB)).isEmpty();
    }

    /**
     * A finished Job must not run again when only the addresses of its dependencies change, or when a newer wish
     * changes only the weights.
     */
    @Test
    void runsAgainOnlyIfAWishChangesIt() {
        taken();
        loop.onCommand(run(2, 1, "v1 at another address"));
        loop.onCommand(run(3, 2, "v1 at another address"));
        assertThat(api.find(JOB)).isEmpty();

        loop.onCommand(run(4, 3, "v2"));
        assertThat(api.find(JOB)).isPresent();
        assertThat(last().condition()).isEqualTo(CopyCondition.Progressing);
    }

    /**
     * The pod template of a Job is immutable, so the server would refuse new addresses in it. The lead would count that
     * refusal as a failure of the clusters that run the Job's dependencies.
     */
    @Test
    void keepsItsPodsWhenOnlyAddressesChange() {
        loop.onCommand(template(2, 2, "v1", "db.a"));
        threads.pass(1_000);
        loop.onCommand(template(3, 2, "v1", "db.b"));
        loop.onCommand(template(4, 3, "v1", "db.c"));
        loop.onCommand(template(4, 3, "v1", "db.c"));

        JsonNode job = api.find(JOB).orElseThrow();
        assertThat(job.at("/spec/template/text").asText()).isEqualTo("db.a");
        assertThat(job.at("/metadata/annotations").path(OwnershipLabeler.STAMP).asText())
                .isEqualTo(new Stamp(7, 4).text());
        assertThat(last().condition()).isEqualTo(CopyCondition.Progressing);
        assertThat(last().reason()).isNull();
    }

    @Test
    void isRecreatedWhenAWishChangesIt() {
        loop.onCommand(template(2, 2, "v1", "db.a"));
        threads.pass(1_000);
        String before = api.find(JOB).orElseThrow().at("/metadata/uid").asText();

        loop.onCommand(template(3, 3, "v2", "db.a v2"));
        threads.pass(1_000);

        JsonNode job = api.find(JOB).orElseThrow();
        assertThat(job.at("/spec/template/text").asText()).isEqualTo("db.a v2");
        assertThat(job.at("/metadata/uid").asText()).isNotEqualTo(before);
    }

    /** A running Job may have worked for hours, so it must not be deleted for a new version that the server refuses. */
    @Test
    void isNotDeletedForAnInvalidSuccessor() {
        loop.onCommand(template(2, 2, "v1", "db.a"));
        threads.pass(1_000);
        JsonNode before = api.find(JOB).orElseThrow();

        Command misspelt = template(3, 3, "v2", "db.a v2");
        ((ObjectNode) misspelt.objects().get(0).at("/spec/template"))
                .putObject("spec")
                .put("restartPolicy", "Always");
        loop.onCommand(misspelt);
        threads.pass(1_000);

        assertThat(api.find(JOB)).hasValue(before);
        assertThat(last().condition()).isEqualTo(CopyCondition.Failed);
        assertThat(last().message()).contains("restartPolicy");
    }

    private static Command template(long seq, long generation, String wished, String text) {
        ObjectNode job = object(JOB);
        job.withObject("/metadata/annotations").put(Command.MANIFEST_HASH_ANNOTATION, wished);
        job.withObject("/spec/template").put("text", text);
        return Command.builder(MIGRATION, new Stamp(7, seq), generation, Command.Action.Run)
                .replicas(1)
                .objects(List.of(job))
                .build();
    }

    /**
     * The agent must go on reporting the Job as complete, or the Job would run again elsewhere after the loss of its
     * cluster.
     */
    @Test
    void staysCompleteWhenAWishChangesOtherObjects() {
        taken();
        loop = AgentFixture.started(api, threads, reports);

        loop.onCommand(run(2, 2, "v1"));
        threads.pass(1_000);
        assertThat(last().stamp()).isEqualTo(new Stamp(7, 2));
        assertThat(last().completed()).isTrue();

        loop = AgentFixture.started(api, threads, reports);
        assertThat(last().completed()).isTrue();
    }

    /** A recreated Job counts as unfinished, whatever the result of the previous Job was. */
    @Test
    void losesItsResultWhenAWishChangesIt() {
        taken();
        loop.onCommand(run(2, 2, "v2"));
        threads.pass(1_000);

        loop = AgentFixture.started(api, threads, reports);

        assertThat(last().stamp()).isEqualTo(new Stamp(7, 2));
        assertThat(last().completed()).isFalse();
    }

    /** A Job that was stopped must run again, because it may not have completed, and its results may be lost. */
    @Test
    void runsAgainAfterItWasStopped() {
        loop.onCommand(Command.builder(MIGRATION, new Stamp(7, 2), 1, Command.Action.Stop)
                .build());
        assertThat(api.find(JOB)).isEmpty();

        loop.onCommand(run(3, 1, "v1"));

        assertThat(api.find(JOB)).isPresent();
    }

    @Test
    void quotesNothingAfterARestartUntilACommandTellsTheSecrets() {
        ObjectNode secret = object(new ObjectRef("v1", "Secret", "shop", "db"));
        secret.putObject("stringData").put("password", "hunter22");
        Command plain = run(2, 1, "v1");
        Command command = plain.withObjects(
                Stream.concat(plain.objects().stream(), Stream.of(secret)).toList());
        loop.onCommand(command);
        seen(false, HealthIssue.lasting("BackoffLimitExceeded", "migrate: hunter22 is wrong"));
        gone();

        loop = AgentFixture.started(api, threads, reports);
        assertThat(last().message()).isEqualTo("migrate: ***");

        loop.onCommand(command);
        assertThat(last().message()).isEqualTo("migrate: *** is wrong");
    }

    /** {@code ttlSecondsAfterFinished} also deletes failed Jobs, so the agent must remember the failure. */
    @Test
    void staysFailedWhenTheClusterDeletesIt() {
        seen(false, HealthIssue.lasting("BackoffLimitExceeded", "migrate: it failed"));
        assertThat(last().condition()).isEqualTo(CopyCondition.Failed);
        gone();
        assertThat(last().condition()).isEqualTo(CopyCondition.Failed);

        loop.onCommand(run(2, 1, "v1 at another address"));
        assertThat(last().stamp()).isEqualTo(new Stamp(7, 2));
        assertThat(last().condition()).isEqualTo(CopyCondition.Failed);
        assertThat(last().reason()).isEqualTo("BackoffLimitExceeded");

        loop = AgentFixture.started(api, threads, reports);
        assertThat(last().condition()).as("after a restart").isEqualTo(CopyCondition.Failed);
        assertThat(last().message()).isEqualTo("migrate: it failed");

        loop.onCommand(run(3, 2, "v2"));
        assertThat(last().condition()).as("made anew").isEqualTo(CopyCondition.Progressing);
    }

    /** A Job that was wrongly reported as complete would not be started elsewhere after the loss of its cluster. */
    @Test
    void isNotCompleteIfDeletedWhileRunning() {
        seen(false, null);
        gone();

        assertThat(last().condition()).isEqualTo(CopyCondition.Available);
        assertThat(last().completed()).isFalse();
    }

    @Test
    void staysCompleteWhenItsCommandIsRepeated() {
        taken();
        loop.onDeleted(CONFIG, api.deletedByOthers(CONFIG));
        threads.pass(10_000);
        loop.onCommand(run(2, 1, "v1"));

        assertThat(last().stamp()).isEqualTo(new Stamp(7, 2));
        assertThat(last().completed()).isTrue();
    }

    /** The inventory may come from a newer agent and may name objects that nobody else knows about. */
    @Test
    void doesNotOverwriteAnUnreadableInventory() throws Exception {
        AppInventory known = api.inventory(MIGRATION.application());
        AppInventory strange = api.write(new AppInventory(
                known.application(), known.resourceVersion(), true, known.components(), "an entry is strange"));
        loop = AgentFixture.started(api, threads, reports);

        seen(true, null);

        assertThat(api.inventory(MIGRATION.application())).isEqualTo(strange);
    }

    private void taken() {
        seen(true, null);
        assertThat(last().condition()).isEqualTo(CopyCondition.Available);
        gone();
    }

    private void seen(boolean complete, @Nullable HealthIssue failure) {
        int wanted = complete ? 0 : 1;
        String stamp = new Stamp(7, 1).text();
        ObjectOwner owner = OwnershipLabeler.owner(MIGRATION);
        loop.watched()
                .workload(new WorkloadView(
                        JOB,
                        owner,
                        stamp,
                        false,
                        true,
                        wanted,
                        0,
                        0,
                        0,
                        0,
                        complete,
                        "",
                        false,
                        failure,
                        WorkloadView.Stage.Normal));
        loop.onChanged(owner);
        threads.pass(1_000);
    }

    private void gone() {
        loop.watched().workloadGone(JOB);
        loop.onDeleted(JOB, api.deletedByOthers(JOB));
        loop.onChanged(OwnershipLabeler.owner(MIGRATION));
        threads.pass(1_000);
    }

    private ComponentReport last() {
        return reports.components.get(reports.components.size() - 1);
    }

    private static Command run(long seq, long generation, String text) {
        ObjectNode job = object(JOB);
        job.putObject("spec").put("text", text);
        List<JsonNode> objects = List.of(object(CONFIG), job);
        return Command.builder(MIGRATION, new Stamp(7, seq), generation, Command.Action.Run)
                .replicas(1)
                .objects(objects)
                .build();
    }

    private static ObjectNode object(ObjectRef ref) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", ref.apiVersion()).put("kind", ref.kind());
        object.putObject("metadata").put("name", ref.name()).put("namespace", ref.namespace());
        return object;
    }
}
