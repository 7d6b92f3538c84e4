package io.qonnect.agent.reconcile.replace;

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
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class StaleServerDefaultsRemoverTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final ComponentReconciler reconciler = TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect"));

    /**
     * The server has added default parameters for rolling updates. The agent must remove these parameters, because the
     * Recreate strategy forbids them.
     */
    @Test
    void allowsTheChangeToTheRecreateStrategy() {
        run(1, "strategy: {type: RollingUpdate}, template: {spec: {dnsPolicy: Default}}");

        CommandOutcome outcome = run(2, "strategy: {type: Recreate}, template: {spec: {dnsPolicy: None}}");

        assertThat(outcome.phase()).as(outcome.message()).isEqualTo(Phase.Applied);
        assertThat(live().at("/spec/strategy")).hasToString("{\"type\":\"Recreate\"}");
    }

    /**
     * If the omitted service account stayed in the pod template, new pods would use an account that has been deleted.
     */
    @Test
    void removesAnOmittedServiceAccount() {
        run(1, "template: {spec: {serviceAccountName: mine}}");

        run(2, "template: {spec: {dnsPolicy: Default}}");

        assertThat(live().at("/spec/template/spec")).hasToString("{\"dnsPolicy\":\"Default\"}");
    }

    /**
     * The apply that takes over the defaults must not change the object, or a part of the new wish would be rolled out
     * with the old settings.
     */
    @Test
    void takesOverDefaultsWithoutChangingTheObject() {
        run(1, "replicas: 2, strategy: {type: RollingUpdate}");
        JsonNode live = live();

        ObjectNode same = StaleServerDefaultsRemover.adoptingApply(
                deployment("{replicas: 3, strategy: {type: Recreate}}"), live, false);

        assertThat(same.path("spec")).isEqualTo(live.path("spec"));
        assertThat(same.at("/metadata/labels")).isEqualTo(live.at("/metadata/labels"));
        assertThat(same.at("/metadata/annotations")).isEqualTo(live.at("/metadata/annotations"));
        assertThat(same.at("/metadata/uid")).isEqualTo(live.at("/metadata/uid"));
        assertThat(same.path("metadata").has("managedFields")).isFalse();
    }

    @Test
    void leavesReplicasToTheAutoscaler() {
        JsonNode live = deployment("{replicas: 5, strategy: {type: RollingUpdate, rollingUpdate: {}}}");

        ObjectNode same =
                StaleServerDefaultsRemover.adoptingApply(deployment("{strategy: {type: Recreate}}"), live, false);

        assertThat(same.path("spec").has("replicas")).isFalse();
        assertThat(live.at("/spec/replicas").asInt()).isEqualTo(5);
    }

    @Test
    void appliesAnUnchangedWishWithOneWrite() {
        run(1, "strategy: {type: RollingUpdate}");
        api.writes.clear();

        run(2, "strategy: {type: RollingUpdate}");

        assertThat(api.writes).filteredOn(w -> w.startsWith("apply")).hasSize(1);
    }

    /**
     * An admission controller added the sidecar, so no manager owns the sidecar. The agent must not mistake the sidecar
     * for a default, because API servers never add containers as defaults.
     */
    @Test
    void ignoresAdditionsByAdmission() {
        JsonNode live = read("""
                metadata:
                  name: web
                  managedFields:
                  - manager: qonnect-agent
                    operation: Apply
                    fieldsV1:
                      f:spec:
                        f:template:
                          f:metadata: {f:labels: {f:app: {}}}
                          f:spec:
                            f:containers:
                              'k:{"name":"main"}': {.: {}, f:image: {}, f:name: {}}
                spec:
                  template:
                    metadata: {labels: {app: web, injected: 'yes'}}
                    spec:
                      initContainers: [{name: proxy, image: proxy}]
                      dnsPolicy: ClusterFirst
                      containers:
                      - {name: proxy, image: proxy}
                      - {name: main, image: web, imagePullPolicy: Always}
                """);

        assertThat(StaleServerDefaultsRemover.adoptingApply(live, live, false).at("/spec/template"))
                .isEqualTo(read("""
                        metadata: {labels: {app: web}}
                        spec:
                          dnsPolicy: ClusterFirst
                          containers: [{name: main, image: web, imagePullPolicy: Always}]
                        """));
    }

    @Test
    void countsAnOmittedFieldAsAChange() {
        run(1, "replicas: 2, template: {dns: Default}");

        assertThat(StaleServerDefaultsRemover.isChanged(marked("replicas: 2, template: {dns: Default}"), live()))
                .isFalse();
        assertThat(StaleServerDefaultsRemover.isChanged(marked("replicas: 2"), live()))
                .isTrue();
        assertThat(StaleServerDefaultsRemover.isChanged(marked("replicas: 3, template: {dns: Default}"), live()))
                .isTrue();
    }

    private static ObjectNode marked(String spec) {
        return new OwnershipLabeler("qonnect").mark(deployment("{" + spec + "}"), WEB, new Stamp(7, 9));
    }

    /**
     * A manual edit of a port's number makes the editor the owner of that port. The autoscaler must remain the owner of
     * the replicas.
     */
    @Test
    void removesManualOwnersButKeepsTheAutoscaler() {
        JsonNode live = read("""
                metadata:
                  managedFields:
                  - {manager: kubectl-edit, operation: Update, fieldsV1: {f:spec: {f:ports: {}}, f:metadata: {f:labels: {}}}}
                  - {manager: hpa, operation: Update, subresource: scale, fieldsV1: {f:spec: {f:replicas: {}}}}
                """);

        assertThat(StaleServerDefaultsRemover.hasFieldsOfOthers(live)).isTrue();
        assertThat(StaleServerDefaultsRemover.ownersWithoutOthers(live)).isEqualTo(read("""
                        - {manager: kubectl-edit, operation: Update, fieldsV1: {f:metadata: {f:labels: {}}}}
                        - {manager: hpa, operation: Update, subresource: scale, fieldsV1: {f:spec: {f:replicas: {}}}}
                        """));
    }

    private JsonNode live() {
        return api.find(ObjectRef.of(deployment("{}"))).orElseThrow();
    }

    private CommandOutcome run(long seq, String spec) {
        Command command = Command.builder(WEB, new Stamp(7, seq), 3, Command.Action.Run)
                .replicas(1)
                .objects(List.of(deployment("{" + spec + "}")))
                .build();
        return reconciler.reconcile(command, api.inventory(WEB.application()));
    }

    private static ObjectNode deployment(String spec) {
        return read("{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop}, spec: " + spec
                        + "}")
                .deepCopy();
    }

    private static JsonNode read(String yaml) {
        return StrictDocumentParser.read(yaml.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .value();
    }
}
