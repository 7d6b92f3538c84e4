package io.qonnect.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.CronJobHandover;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the details that the agent adds to the objects of a command, based on the objects that exist in its cluster.
 */
class LocalCommandAdjusterTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final String MOUNTS =
            "volumes: [{name: c, configMap: {name: settings}}], containers: [{name: main, volumeMounts: [{name: c, mountPath: /etc/web%s}]}]";
    private static final String VOLUME = "/spec/volumes/0/configMap/name";
    private static final String HASH = "/spec/template/metadata/annotations/qonnect.io~1config-hash";

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final OwnershipLabeler labels = new OwnershipLabeler("qonnect");
    private final ComponentReconciler reconciler = TestReconcilers.reconciler(api, labels);

    @ParameterizedTest
    @CsvSource({"apps/v1, Deployment, /spec/template", "batch/v1, CronJob, /spec/jobTemplate/spec/template"})
    void givesPodsAChangedImmutableObjectUnderANewName(String apiVersion, String kind, String template) {
        ObjectNode workload = object(apiVersion, kind, "web", "");
        workload.withObject(template).set("spec", yaml(MOUNTS.formatted("")));
        run(1, settings(1, true), workload);
        run(2, settings(1, true), workload);
        assertThat(live(workload, template + VOLUME)).isEqualTo("settings");

        run(3, settings(2, true), workload);
        run(4, settings(2, true), workload);
        assertThat(live(workload, template + VOLUME)).isEqualTo("settings-rev-7-3");
        assertThat(configMaps()).containsExactly("settings=2", "settings-rev-7-3=2");

        run(5, settings(1, false), workload);
        assertThat(live(workload, template + VOLUME)).isEqualTo("settings-rev-7-5");
        assertThat(configMaps()).containsExactly("settings=1", "settings-rev-7-5=1");
    }

    @Test
    void givesANewJobTheChangedObject() {
        ObjectNode job = object("batch/v1", "Job", "load", "spec: {template: {spec: {" + MOUNTS.formatted("") + "}}}");
        run(1, settings(1, true));
        run(2, settings(2, true), job);

        assertThat(live(job, "/spec/template" + VOLUME)).isEqualTo("settings-rev-7-2");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void usesTheNewNameWhicheverWriteFailed(int write) {
        ObjectNode web = deployment("", MOUNTS.formatted(""));
        run(1, settings(1, true), web);
        api.failWrite(write);
        reconciler.reconcile(command(2, settings(2, true), web), api.inventory(WEB.application()));
        api.failWrite(0);

        run(2, settings(2, true), web);

        assertThat(live(web, "/spec/template" + VOLUME)).isEqualTo("settings-rev-7-2");
        assertThat(configMaps()).containsExactly("settings=2", "settings-rev-7-2=2");
    }

    @ParameterizedTest
    @CsvSource(
            value = {"''|false", ", subPath: format|true"},
            delimiter = '|')
    void restartsPodsOnlyForFilesThatTheKubeletDoesNotUpdate(String mount, boolean restarts) {
        ObjectNode web = deployment("", MOUNTS.formatted(mount));
        run(1, settings(1, false), web);
        JsonNode first = live(web).at("/spec/template");
        run(2, settings(2, false), web);
        JsonNode second = live(web).at("/spec/template");
        run(3, settings(2, false), web);

        assertThat(!second.equals(first)).isEqualTo(restarts);
        assertThat(live(web).at("/spec/template")).isEqualTo(second);
    }

    @Test
    void restartsPodsForAMountedFileThatChangesInWaves() throws ApiFailure {
        ObjectNode web = deployment("", MOUNTS.formatted(""));
        run(1, settings(1, false), web);
        run(2, settings(2, false), web);
        List<JsonNode> templates = new ArrayList<>(List.of(live(web).at("/spec/template")));
        for (int content : List.of(2, 3, 3, 2)) {
            reconciler.reconcile(
                    command(templates.size() + 2, settings(content, false), web)
                            .withRestartOn(List.of("ConfigMap/settings")),
                    api.inventory(WEB.application()));
            templates.add(live(web).at("/spec/template"));
        }

        assertThat(templates).map(templates::indexOf).containsExactly(0, 0, 2, 2, 4);
    }

    @Test
    void saltsTheHashOfASecretUntilItChanges() {
        run(1, secret("word1"), reader("aaaa"));
        String first = live(reader(""), HASH);
        run(2, secret("word1"), reader("aaaa"));
        assertThat(live(reader(""), HASH)).isEqualTo(first).isNotEqualTo("aaaa");

        run(3, secret("word2"), reader("bbbb"));
        assertThat(live(reader(""), HASH)).isNotIn(first, "bbbb");

        api.objects.clear();
        run(4, secret("word1"), reader("aaaa"));
        assertThat(live(reader(""), HASH))
                .as("the same Secret in another cluster")
                .isNotEqualTo(first);
    }

    @Test
    void keepsTheHashOfAnOlderAgentUntilTheSecretChanges() throws ApiFailure {
        madeByOlderAgent(secret("word1"), reader("aaaa"));
        run(1, secret("word1"), reader("aaaa"));
        assertThat(api.writes).noneMatch(write -> write.startsWith("apply"));

        run(2, secret("word1"), reader("aaaa"));
        assertThat(live(reader(""), HASH)).isEqualTo("aaaa");
        run(3, secret("word2"), reader("bbbb"));
        assertThat(live(reader(""), HASH)).isNotIn("aaaa", "bbbb");
    }

    @Test
    void keepsPodsWhenADeletedSecretIsPutBack() {
        run(1, secret("word1"), reader("aaaa"));
        String hash = live(reader(""), HASH);
        api.deletedByOthers(ObjectRef.of(secret("")));
        run(1, secret("word1"), reader("aaaa"));

        assertThat(live(reader(""), HASH)).isEqualTo(hash);
    }

    @Test
    void switchesHealthOnForANewIntegration() {
        run(1, integration(""));
        run(2, integration(""));
        assertThat(live(integration(""), "/spec/traits/health/enabled")).isEqualTo("true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"health: {enabled: false}", "container: {image: prebuilt}"})
    void leavesTheTraitsThatDecideOnHealth(String trait) {
        run(1, integration(trait));
        assertThat(live(integration("")).at("/spec/traits")).isEqualTo(yaml(trait));
    }

    @Test
    void leavesAnIntegrationThatRunsWithoutHealth() throws ApiFailure {
        madeByOlderAgent(integration(""));
        run(2, integration(""));
        assertThat(live(integration("")).at("/spec/traits")).isEmpty();
    }

    @Test
    void setsTheLastRunOfACronJobBeforeItIsResumed() {
        ObjectNode held = object("batch/v1", "CronJob", "bill", "spec: {suspend: true}");
        held.withObject("/metadata/annotations").put(CronJobHandover.HELD, "true");
        ObjectNode resumed = object("batch/v1", "CronJob", "bill", "spec: {}");
        resumed.withObject("/metadata/annotations").put(CronJobHandover.LAST_RUN, "2026-01-01T10:05:00Z");
        run(1, held);
        api.writes.clear();

        run(2, resumed);
        run(3, resumed);

        assertThat(api.writes)
                .filteredOn(write -> write.contains("CronJob"))
                .startsWith("set the last run of CronJob shop/bill to 2026-01-01T10:05:00Z")
                .filteredOn(write -> write.startsWith("set"))
                .hasSize(1);
    }

    @Test
    void readsEachConfigMapAndSecretOnce() {
        run(1, settings(1, false), secret("first"));

        assertThat(api.reads()).isEqualTo(2);
    }

    private void madeByOlderAgent(ObjectNode... objects) throws ApiFailure {
        for (ObjectNode object : objects) {
            api.apply(labels.mark(object, WEB, new Stamp(7, 1)), true);
        }
        api.writes.clear();
    }

    private void run(long seq, ObjectNode... objects) {
        CommandOutcome outcome = reconciler.reconcile(command(seq, objects), api.inventory(WEB.application()));
        assertThat(outcome.phase()).as(outcome.message()).isEqualTo(CommandOutcome.Phase.Applied);
    }

    private static Command command(long seq, ObjectNode... objects) {
        return Command.builder(WEB, new Stamp(7, seq), seq, Command.Action.Run)
                .replicas(1)
                .objects(List.of(objects))
                .build();
    }

    private JsonNode live(JsonNode object) {
        return api.find(ObjectRef.of(object)).orElseThrow();
    }

    private String live(JsonNode object, String path) {
        return live(object).at(path).asText();
    }

    private List<String> configMaps() {
        return api.objects.values().stream()
                .filter(object -> ObjectRef.of(object).kind().equals("ConfigMap"))
                .map(each -> each.at("/metadata/name").asText() + "="
                        + each.at("/data/format").asText())
                .toList();
    }

    private static ObjectNode settings(int format, boolean immutable) {
        return object("v1", "ConfigMap", "settings", "immutable: " + immutable + ", data: {format: '" + format + "'}");
    }

    private static ObjectNode secret(String password) {
        return object("v1", "Secret", "login", "stringData: {PASSWORD: '" + password + "'}");
    }

    private static ObjectNode reader(String hash) {
        return deployment(
                "annotations: {qonnect.io/config-hash: '" + hash + "'}",
                "containers: [{name: main, envFrom: [{secretRef: {name: login}}]}]");
    }

    private static ObjectNode deployment(String metadata, String pod) {
        return object(
                "apps/v1",
                "Deployment",
                "web",
                "spec: {template: {metadata: {" + metadata + "}, spec: {" + pod + "}}}");
    }

    private static ObjectNode integration(String traits) {
        return object("camel.apache.org/v1", "Integration", "tick", "spec: {traits: {" + traits + "}}");
    }

    private static ObjectNode object(String apiVersion, String kind, String name, String fields) {
        return yaml("apiVersion: " + apiVersion + ", kind: " + kind + ", metadata: {name: " + name
                + ", namespace: shop}, " + fields);
    }

    private static ObjectNode yaml(String fields) {
        return (ObjectNode) StrictDocumentParser.read(("{" + fields + "}").getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }
}
