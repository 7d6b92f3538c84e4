package io.qonnect.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.command.ReconcileContext;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ReportPosition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks that a newer wish is applied completely or not at all, and that objects which cannot be changed in place are
 * replaced.
 */
class AtomicUpdateTest {
    private static final ComponentKey SHOP = ComponentKey.parse("shop/shop/all");
    private static final ObjectRef WEB = new ObjectRef("apps/v1", "Deployment", "shop", "web");
    private static final ObjectRef API = new ObjectRef("apps/v1", "Deployment", "shop", "api");

    private static final String UNTOUCHED = "; nothing was changed, and the previous version keeps running";

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final ComponentReconciler reconciler = TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect"));

    @Test
    void changesNothingIfOneObjectIsRefused() {
        run(1, deployment("api", "app: api", 1), deployment("web", "app: web", 1));
        api.refusing.put(WEB, new ApiFailure(403, "Forbidden", "exceeded quota: pods"));
        api.writes.clear();

        CommandOutcome outcome = run(2, deployment("api", "app: api", 2), deployment("web", "app: web", 2));

        assertThat(outcome.phase()).isEqualTo(Phase.Denied);
        assertThat(outcome.message())
                .isEqualTo("exceeded quota: pods; nothing was changed, and the previous version keeps running");
        assertThat(image(API)).isEqualTo(1);
        assertThat(image(WEB)).isEqualTo(1);

        api.refusing.clear();
        assertThat(run(3, deployment("api", "app: api", 3), deployment("web", "app: web", 3))
                        .phase())
                .isEqualTo(Phase.Applied);
        assertThat(image(API)).isEqualTo(3);
    }

    /**
     * If the other objects were applied, the Deployment would run the new version without the Job that prepares its
     * data.
     */
    @Test
    void changesNothingIfAJobOrClaimIsRefused() {
        String job = "{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, namespace: shop}, spec: {template:"
                + " {image: %d}}}";
        String claim = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: shop}, spec:"
                + " {resources: {requests: {storage: 1Gi}}}}";
        ObjectRef migrate = new ObjectRef("batch/v1", "Job", "shop", "migrate");
        ObjectRef data = new ObjectRef("v1", "PersistentVolumeClaim", "shop", "data");
        run(1, deployment("web", "app: web", 1));
        api.refusing.put(migrate, new ApiFailure(422, "Invalid", "spec.template.spec.restartPolicy: Required value"));
        api.refusing.put(data, new ApiFailure(403, "Forbidden", "exceeded quota: requests.storage"));

        CommandOutcome added = run(2, deployment("web", "app: web", 2), job.formatted(1));
        assertThat(added.message()).contains("restartPolicy").endsWith(UNTOUCHED);
        assertThat(run(3, config("new"), deployment("web", "app: web", 3), claim)
                        .message())
                .contains("exceeded quota")
                .endsWith(UNTOUCHED);
        assertThat(image(WEB)).isEqualTo(1);

        api.refusing.clear();
        assertThat(run(4, deployment("web", "app: web", 4), job.formatted(1)).phase())
                .isEqualTo(Phase.Applied);
        api.refusing.put(migrate, new ApiFailure(403, "Forbidden", "admission webhook \"policy\" denied it"));
        CommandOutcome changed = run(5, deployment("web", "app: web", 5), job.formatted(2));

        assertThat(changed.message()).contains("policy").endsWith(UNTOUCHED);
        assertThat(image(WEB)).isEqualTo(4);
        assertThat(image(migrate)).isEqualTo(1);
    }

    private static String config(String name) {
        return "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + ", namespace: shop}}";
    }

    /**
     * A dry run takes time, and is not needed when all objects are new, because no existing version can be left partly
     * updated.
     */
    @Test
    void createsNewObjectsWithoutADryRun() {
        run(1, deployment("api", "app: api", 1), deployment("web", "app: web", 1));

        assertThat(api.writes).filteredOn(w -> w.startsWith("apply")).hasSize(2);
        assertThat(api.rehearsals).isZero();
    }

    @Test
    void keepsOldPodsWhileADeploymentIsReplaced() {
        run(1, deployment("web", "app: web", 1));

        CommandOutcome outcome = reconciler.reconcile(
                command(2, null, deployment("web", "app: other", 2)),
                api.inventory(SHOP.application()),
                ReconcileContext.alone(false));

        assertThat(outcome.phase()).as(outcome.message()).isEqualTo(Phase.Applied);
        ObjectRef standIn = new ObjectRef("apps/v1", "Deployment", "shop", "web-until-7.2");
        assertThat(api.objects).containsOnlyKeys(WEB, standIn);
        assertThat(api.find(standIn).orElseThrow().at("/spec/paused").asBoolean())
                .isTrue();
        assertThat(image(standIn)).isEqualTo(1);
        assertThat(image(WEB)).isEqualTo(2);
        assertThat(api.writes).contains("leave the pods of Deployment shop/web");

        // apply the command again, as the agent does once the component is Available
        run(2, deployment("web", "app: other", 2));
        assertThat(api.objects).containsOnlyKeys(WEB);
    }

    /**
     * The old pods may keep running while their StatefulSet is recreated. A StatefulSet stops a pod before it starts
     * another pod with the same name, so two pods never write to one claim.
     */
    @Test
    void keepsPodsOfAStatefulSetWithLargerClaims() {
        String database = "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, namespace: shop}, spec:"
                + " {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}},"
                + " volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: %s}}}}]}}";
        run(1, database.formatted("1Gi"));
        api.writes.clear();

        CommandOutcome outcome = run(2, database.formatted("2Gi"));

        assertThat(outcome.phase()).as(outcome.message()).isEqualTo(Phase.Applied);
        assertThat(api.writes).contains("leave the pods of StatefulSet shop/db");
    }

    @Test
    void stopsExclusiveWorkloadsBeforeReplacingThem() {
        ReportPosition position = new ReportPosition("agent", 1);
        String exclusive = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop, labels:"
                + " {qonnect.io/exclusive: 'true'}}, spec: {replicas: 1, selector: {matchLabels: {app: %s}}}}";
        reconciler.reconcile(command(1, position, exclusive.formatted("web")), api.inventory(SHOP.application()));
        api.writes.clear();

        reconciler.reconcile(command(2, position, exclusive.formatted("other")), api.inventory(SHOP.application()));

        assertThat(api.writes).contains("delete Deployment shop/web").noneMatch(w -> w.startsWith("leave the pods"));
        assertThat(api.objects).containsOnlyKeys(WEB);
    }

    @Test
    void replacesAnImmutableConfigMap() {
        String config =
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: shop}, immutable: true,"
                        + " data: {colour: %s}}";
        run(1, config.formatted("red"));

        CommandOutcome outcome = run(2, config.formatted("blue"));

        assertThat(outcome.phase()).as(outcome.message()).isEqualTo(Phase.Applied);
        assertThat(api.objects.values())
                .extracting(o -> o.at("/data/colour").asText())
                .containsExactly("blue");
    }

    /** An API server requires the Role to exist, even for a dry run. */
    @Test
    void acceptsANewRoleWithItsBinding() {
        run(1, deployment("web", "app: web", 1));
        String rbac = "{apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: robot, namespace: shop}, kind: ";

        CommandOutcome outcome = run(
                2,
                rbac + "Role, rules: []}",
                rbac + "RoleBinding, roleRef: {kind: Role, name: robot}}",
                deployment("web", "app: web", 2));

        assertThat(outcome.phase()).as(outcome.message()).isEqualTo(Phase.Applied);
        assertThat(api.objects.keySet())
                .extracting(ObjectRef::kind)
                .containsExactlyInAnyOrder("Role", "RoleBinding", "Deployment");
    }

    @Test
    void keepsTheReplicasOfAnAutoscaledWorkload() {
        run(1, deployment("web", "app: web", 1).replace("spec: {", "spec: {replicas: 4, "));

        run(2, deployment("web", "app: web", 2), autoscaler(2));

        assertThat(api.find(WEB).orElseThrow().at("/spec/replicas").asInt()).isEqualTo(4);
    }

    @Test
    void startsWithTheMinimumOfTheAutoscaler() {
        run(1, deployment("web", "app: web", 1), autoscaler(3));

        assertThat(api.find(WEB).orElseThrow().at("/spec/replicas").asInt()).isEqualTo(3);
    }

    private static String autoscaler(int least) {
        return "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, namespace: shop},"
                + " spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web},"
                + " minReplicas: " + least + "}}";
    }

    private int image(ObjectRef ref) {
        return api.find(ref).orElseThrow().at("/spec/template/image").asInt();
    }

    private static String deployment(String name, String labels, int image) {
        return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: " + name
                + ", namespace: shop}, spec: {selector:"
                + " {matchLabels: {" + labels + "}}, template: {metadata: {labels: {" + labels + "}}, image: " + image
                + "}}}";
    }

    private CommandOutcome run(long seq, String... objects) {
        return reconciler.reconcile(command(seq, null, objects), api.inventory(SHOP.application()));
    }

    private static Command command(long seq, @Nullable ReportPosition position, String... objects) {
        List<JsonNode> manifests = List.of(objects).stream()
                .map(text -> StrictDocumentParser.read(text.getBytes(StandardCharsets.UTF_8))
                        .orElseThrow()
                        .value())
                .toList();
        return Command.builder(SHOP, new Stamp(7, seq), seq, Command.Action.Run)
                .replicas(1)
                .lastReport(position)
                .objects(manifests)
                .build();
    }
}
