package io.qonnect.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.kb.application.manifest.HookStage;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HookRunnerTest {
    private static final AppKey SHOP = AppKey.parse("shop");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final ObjectNode web = object("apps/v1", "Deployment", "web");
    private AppInventory inventory = AppInventory.none(SHOP);
    private long seq;

    private static ObjectNode object(String apiVersion, String kind, String name) {
        ObjectNode object =
                Json.mapper().createObjectNode().put("apiVersion", apiVersion).put("kind", kind);
        object.putObject("metadata").put("name", name).put("namespace", "shop");
        return object;
    }

    private static ObjectNode job(String name, int weight, String run) {
        ObjectNode job = object("batch/v1", "Job", name);
        job.withObject("/metadata/annotations")
                .put("helm.sh/hook", "pre-upgrade, post-upgrade")
                .put("helm.sh/hook-weight", Integer.toString(weight))
                .put(Command.MANIFEST_HASH_ANNOTATION, run);
        return job;
    }

    /** Executes a command with a new reconciler, as after a restart, and returns the reason of its outcome. */
    private @Nullable String act(@Nullable HookStage stage, JsonNode... objects) {
        CommandOutcome outcome = TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect"))
                .reconcile(
                        Command.builder(SHOP.component("web"), new Stamp(1, ++seq), 1, Command.Action.Run)
                                .objects(List.of(objects))
                                .hooks(stage)
                                .build(),
                        inventory);
        inventory = outcome.inventory();
        return outcome.reason();
    }

    private void end(JsonNode job, String condition) {
        Objects.requireNonNull(api.objects.get(ObjectRef.of(job)))
                .withArray("/status/conditions")
                .addObject()
                .put("type", condition)
                .put("status", "True");
    }

    private List<String> names() {
        return api.objects.keySet().stream().map(ObjectRef::name).sorted().toList();
    }

    @Test
    void jobsRunOneAfterAnotherByWeightAndBeforeThePods() {
        JsonNode[] objects = {web, job("a", 10, "1"), job("b", -2, "1"), object("v1", "Secret", "secret")};
        assertThat(act(HookStage.PreUpgrade, objects)).isEqualTo(ComponentReport.HOOK_RUNS);
        assertThat(names()).containsExactly("b", "secret");
        end(objects[2], "Complete");
        act(HookStage.PreUpgrade, objects);
        api.objects.remove(ObjectRef.of(objects[2]));
        end(objects[1], "Complete");
        assertThat(act(HookStage.PreUpgrade, objects)).isEqualTo(ComponentReport.HOOKS_DONE);
        assertThat(names()).containsExactly("a", "secret");
        act(null, web);
        assertThat(names()).containsExactly("web");
    }

    @Test
    void aFailedJobLeavesTheOldObjectsAsTheyAre() {
        ObjectNode settings = object("v1", "ConfigMap", "settings");
        web.withObject("/spec/template");
        act(null, settings, web);
        api.writes.clear();
        JsonNode[] objects = {
            settings, web, job("a", 0, "1"), job("b", 0, "1"), object("networking.k8s.io/v1", "NetworkPolicy", "deny")
        };
        act(HookStage.PreUpgrade, objects);
        end(objects[2], "Failed");
        assertThat(act(HookStage.PreUpgrade, objects)).isEqualTo(ComponentReport.HOOK_FAILED);
        assertThat(api.writes)
                .filteredOn(write -> write.startsWith("apply"))
                .containsExactly("apply " + ObjectRef.of(objects[2]).text());
    }

    @Test
    void theNextStageReplacesTheJobAfterApplyingTheObjects() {
        act(HookStage.PreUpgrade, web, job("a", 0, "1"));
        end(job("a", 0, "1"), "Complete");
        act(HookStage.PostUpgrade, web, job("a", 0, "2"));
        assertThat(names()).containsExactly("web");
        assertThat(act(HookStage.PostUpgrade, web, job("a", 0, "2"))).isEqualTo(ComponentReport.HOOK_RUNS);
        assertThat(names()).containsExactly("a", "web");
    }

    @Test
    void aJobOfOthersIsReplacedOnlyIfItIsAFinishedHook() throws ApiFailure {
        api.createNamespace("shop");
        api.apply(job("a", 0, ""), true);
        assertThat(act(HookStage.PreUpgrade, job("a", 0, "1"))).isEqualTo(CommandOutcome.ALREADY_EXISTS);
        end(job("a", 0, ""), "Complete");
        assertThat(act(HookStage.PreUpgrade, job("a", 0, "1"))).isEqualTo(ComponentReport.HOOK_RUNS);
    }
}
