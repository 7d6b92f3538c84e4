package io.qonnect.agent.reconcile.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.TestReconcilers;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that a Job runs once for each wish, even if the agent fails between the Job's creation and the end of the
 * command.
 */
class JobRunPolicyTest {
    private static final ComponentKey MIGRATION = ComponentKey.parse("shop/shop/migration");
    private static final ObjectRef JOB = new ObjectRef("batch/v1", "Job", "shop", "migrate");

    /**
     * Position of the write that records the Job. The three earlier writes are the inventory, the namespace and the Job
     * itself.
     */
    private static final int NOTE = 4;

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final ComponentReconciler reconciler = TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect"));

    @Test
    void keepsAnUnrecordedJobWhenAddressesChange() {
        api.failWrite = NOTE;
        assertThat(act(1, job("v1", "db.a")).phase()).isEqualTo(Phase.Retry);
        String made = uid();

        assertThat(act(2, job("v1", "db.b")).phase()).isEqualTo(Phase.Applied);

        assertThat(uid()).isEqualTo(made);
    }

    @Test
    void keepsAnUnrecordedJobWhenItsCommandIsRepeated() {
        api.failWrite = NOTE;
        act(1, job("", "db.a"));
        String made = uid();
        ObjectNode defaults = Json.mapper().createObjectNode();
        defaults.withObject("/spec/template").put("restartPolicy", "Never");
        api.changedByOthers(JOB, "admission", defaults);

        assertThat(act(1, job("", "db.a")).phase()).isEqualTo(Phase.Applied);

        assertThat(uid()).isEqualTo(made);
    }

    @Test
    void doesNotRecreateAFinishedJobOnRetry() {
        ObjectNode later = config("1").put("apiVersion", "networking.k8s.io/v1").put("kind", "Ingress");
        api.failWrite = NOTE + 1;
        CommandOutcome first = act(1, job("v1", "db.a"), later);
        assertThat(first.phase()).isEqualTo(Phase.Retry);
        assertThat(first.inventory()).isEqualTo(api.inventory(MIGRATION.application()));

        api.deletedByOthers(JOB);
        assertThat(act(1, job("v1", "db.a"), later).phase()).isEqualTo(Phase.Applied);

        assertThat(api.objects).containsOnlyKeys(ObjectRef.of(later));
    }

    /**
     * The Job is deleted, by its controller or by a user, after the agent has read the Job and before the agent applies
     * it.
     */
    @Test
    void doesNotRecreateAJobDeletedDuringTheCommand() {
        act(1, config("1"), job("v1", "db.a"));
        api.afterApply = () -> api.deletedByOthers(JOB);

        assertThat(act(2, config("2"), job("v1", "db.a")).phase()).isEqualTo(Phase.Applied);

        assertThat(api.objects).containsOnlyKeys(ObjectRef.of(config("2")));
    }

    @Test
    void startsTheNewJobAfterTheLastOldPod() {
        act(1, job("v1", "db.a"));
        String made = uid();
        api.working.add(JOB);

        assertThat(act(2, job("v2", "db.b")).reason()).isEqualTo(ApiFailure.TERMINATING);
        assertThat(act(2, job("v2", "db.b")).reason()).isEqualTo(ApiFailure.TERMINATING);
        assertThat(uid()).isEqualTo(made);

        api.deletedByOthers(JOB);
        assertThat(act(2, job("v2", "db.b")).phase()).isEqualTo(Phase.Applied);
        assertThat(uid()).isNotEqualTo(made);
    }

    private static ObjectNode config(String value) {
        ObjectNode config = Json.mapper().createObjectNode();
        config.put("apiVersion", "v1").put("kind", "ConfigMap");
        config.putObject("metadata").put("name", "beside").put("namespace", "shop");
        config.putObject("data").put("value", value);
        return config;
    }

    private CommandOutcome act(long seq, JsonNode... objects) {
        Command command = Command.builder(MIGRATION, new Stamp(7, seq), seq, Command.Action.Run)
                .replicas(1)
                .objects(List.of(objects))
                .build();
        return reconciler.reconcile(command, api.inventory(MIGRATION.application()));
    }

    private String uid() {
        return api.find(JOB).orElseThrow().at("/metadata/uid").asText();
    }

    private static ObjectNode job(String wished, String address) {
        ObjectNode job = Json.mapper().createObjectNode();
        job.put("apiVersion", JOB.apiVersion()).put("kind", JOB.kind());
        ObjectNode metadata = job.putObject("metadata").put("name", JOB.name()).put("namespace", JOB.namespace());
        if (!wished.isEmpty()) {
            metadata.putObject("annotations").put(Command.MANIFEST_HASH_ANNOTATION, wished);
        }
        job.withObject("/spec/template").put("address", address);
        return job;
    }
}
