package io.qonnect.agent.reconcile.handover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.TestReconcilers;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ReportPosition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the agent adopts objects that somebody else created. */
class ObjectAdopterTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final ObjectRef DEPLOYMENT = new ObjectRef("apps/v1", "Deployment", "shop", "web");
    private static final String SYSTEM = "/metadata/labels/qonnect.io~1system";

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final ComponentReconciler reconciler = TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect"));

    @BeforeEach
    void createForeignDeployment() {
        api.namespaces.add("shop");
        api.allowed.add("shop");
        api.make(deployment("web:1"));
        api.make(config("red"));
    }

    @Test
    void keepsPodsUntilAWishChangesThem() {
        JsonNode template = live("/spec/template");

        assertThat(run(1, true, deployment("web:1")).phase()).isEqualTo(Phase.Applied);
        assertThat(live(SYSTEM).asText()).isEqualTo("qonnect");
        assertThat(live("/spec/template")).isEqualTo(template);

        api.writes.clear();
        assertThat(run(1, true, deployment("web:1")).phase()).isEqualTo(Phase.Applied);
        assertThat(api.writes).as("nothing is left to do").isEmpty();

        assertThat(run(2, false, deployment("web:1")).phase()).isEqualTo(Phase.Applied);
        assertThat(live("/spec/template")).isEqualTo(template);

        assertThat(run(3, false, deployment("web:2")).phase()).isEqualTo(Phase.Applied);
        assertThat(live("/spec/template/spec/containers/0/image").asText()).isEqualTo("web:2");
        assertThat(live("/spec/template" + SYSTEM).asText()).isEqualTo("qonnect");
    }

    /**
     * Fields that only other managers set keep their owner. The agent must become the only owner of the fields in the
     * wish, or these fields would remain when a later wish omits them.
     */
    @Test
    void takesOverOnlyTheFieldsOfTheWish() {
        ObjectNode owned = deployment("web:1");
        owned.withObject("/metadata").set("managedFields", yaml("""
            - {manager: kubectl, operation: Update, fieldsV1: {f:spec: {f:paused: {}, f:selector: {f:matchLabels: {f:app: {}}}}}}
            - {manager: controller, operation: Update, subresource: status, fieldsV1: {f:status: {}}}
            """));
        api.make(owned);

        run(1, true, deployment("web:1"));

        assertThat(live("/metadata/managedFields"))
                .filteredOn(entry -> !entry.path("manager").asText().equals("qonnect-agent"))
                .extracting(entry -> entry.path("fieldsV1").toString())
                .containsExactly("{\"f:spec\":{\"f:paused\":{}}}", "{\"f:status\":{}}");
    }

    @ParameterizedTest
    @CsvSource({"Service, hello, Applied", "Service, other, Blocked", "ConfigMap, hello, Blocked"})
    void takesOnlyTheServiceThatTheOperatorMadeForItsOwnIntegration(String kind, String owner, Phase phase) {
        ObjectNode hello = (ObjectNode)
                yaml(
                        "{apiVersion: camel.apache.org/v1, kind: Integration, metadata: {name: hello, namespace: shop}, spec: {}}");
        ObjectNode service = (ObjectNode)
                yaml("{apiVersion: v1, kind: " + kind + ", metadata: {name: hello, namespace: shop}, spec: {}}");
        run(1, false, hello);
        ObjectNode operators = service.deepCopy();
        operators
                .withObject("/metadata")
                .set(
                        "ownerReferences",
                        yaml("[{apiVersion: camel.apache.org/v1, kind: Integration, name: " + owner
                                + ", controller: true}]"));
        api.make(operators);

        assertThat(run(2, false, service, hello).phase()).isEqualTo(phase);
    }

    @Test
    void restartsPodsWhenTheirConfigurationChanges() {
        ObjectNode reading = deployment("web:1");
        reading.withObject("/spec/template/metadata/annotations").put("qonnect.io/config-hash", "1");

        run(1, true, config("red"), reading);
        assertThat(live("/spec/template/metadata").has("annotations")).isFalse();

        api.make(deployment("web:1"));
        api.make(config("red"));
        run(2, true, config("blue"), reading);
        assertThat(live("/spec/template/metadata/annotations/qonnect.io~1config-hash")
                        .asText())
                .isEqualTo("1");
    }

    @Test
    void labelsThePodsOfExclusiveComponents() {
        Command plain = command(1, true, deployment("web:1"));
        Command exclusive = Command.builder(WEB, plain.stamp(), 1, Command.Action.Run)
                .replicas(1)
                .lastReport(new ReportPosition("agent", 1))
                .objects(plain.objects())
                .adopt(true)
                .build();

        assertThat(reconciler
                        .reconcile(exclusive, api.inventory(WEB.application()))
                        .phase())
                .isEqualTo(Phase.Applied);
        assertThat(live("/spec/template" + SYSTEM).asText()).isEqualTo("qonnect");
    }

    @Test
    void neverReplacesAnAdoptedObject() {
        ObjectNode other = deployment("web:1");
        other.withObject("/spec/selector/matchLabels").put("app", "other");
        api.writes.clear();

        CommandOutcome outcome = run(1, true, config("blue"), other);

        assertThat(outcome.phase()).isEqualTo(Phase.Refused);
        assertThat(outcome.message())
                .startsWith("spec.selector: field is immutable; nothing was taken over. Write in the manifest what");
        assertThat(api.writes).containsExactly("inventory shop/shop");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ownerReferences: [{kind: Database, name: main, controller: true}] | Database main",
                "labels: {qonnect.io/system: other} | another installation of QONNECT"
            })
    void refusesObjectsOfAController(String metadata, String keeper) {
        ObjectNode kept = deployment("web:1");
        kept.withObject("/metadata").setAll((ObjectNode) yaml("{" + metadata + "}"));
        api.make(kept);

        CommandOutcome outcome = run(1, true, deployment("web:1"));

        assertThat(outcome.phase()).isEqualTo(Phase.Blocked);
        assertThat(outcome.reason()).isEqualTo("AlreadyExists");
        assertThat(outcome.message()).endsWith("it cannot be taken over, as it is made by " + keeper + ".");
        assertThat(live(SYSTEM).asText()).isNotEqualTo("qonnect");
    }

    private JsonNode live(String path) {
        return api.find(DEPLOYMENT).orElseThrow().at(path);
    }

    private CommandOutcome run(long seq, boolean adopt, ObjectNode... objects) {
        return reconciler.reconcile(command(seq, adopt, objects), api.inventory(WEB.application()));
    }

    private static Command command(long seq, boolean adopt, ObjectNode... objects) {
        return Command.builder(WEB, new Stamp(7, seq), seq, Command.Action.Run)
                .replicas(1)
                .objects(List.of(objects))
                .adopt(adopt)
                .build();
    }

    private static ObjectNode config(String colour) {
        return (ObjectNode)
                yaml("{apiVersion: v1, kind: ConfigMap, metadata: {name: web, namespace: shop}, data: {colour: "
                        + colour + "}}");
    }

    private static ObjectNode deployment(String image) {
        return (ObjectNode) yaml("{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop}, spec:"
                + " {replicas: 1, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec:"
                + " {containers: [{name: web, image: '" + image + "'}]}}}}");
    }

    private static JsonNode yaml(String text) {
        return StrictDocumentParser.read(text.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }
}
