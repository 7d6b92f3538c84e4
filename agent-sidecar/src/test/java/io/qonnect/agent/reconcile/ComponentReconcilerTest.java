package io.qonnect.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.agent.reconcile.command.CommandOutcome.Phase;
import io.qonnect.agent.reconcile.command.ReconcileContext;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComponentReconcilerTest {
    private static final ComponentKey REVIEWS = ComponentKey.parse("shop/shop/reviews");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final ComponentReconciler reconciler = TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect"));

    @Test
    void writesTheInventoryBeforeTheFirstObject() {
        CommandOutcome outcome = act(run(1, "Service", "Deployment"));

        assertThat(outcome.phase()).isEqualTo(Phase.Applied);
        assertThat(api.writes)
                .containsExactly(
                        "inventory shop/shop",
                        "create Namespace shop",
                        "apply Service shop/reviews",
                        "apply Deployment shop/reviews");
    }

    @Test
    void changesNothingWhenACommandIsRepeated() {
        act(run(1, "Service", "Deployment"));
        api.writes.clear();

        assertThat(act(run(1, "Service", "Deployment")).phase()).isEqualTo(Phase.Applied);
        assertThat(api.writes).isEmpty();
    }

    /**
     * Namespace reads must be few, because all components of a lost cluster arrive at once, usually in namespaces that
     * do not exist yet.
     */
    @Test
    void readsANamespaceOnlyOnce() {
        act(run(1, "Deployment"));
        act(run(2, "Deployment"));

        assertThat(api.namespaceReads).isOne();
    }

    @Test
    void waitsForANamespaceInDeletion() {
        api.namespaces.add("shop");
        api.ending.add("shop");

        CommandOutcome outcome = act(run(1, "Deployment"));

        assertThat(outcome.phase()).isEqualTo(Phase.Waiting);
        assertThat(outcome.message()).isEqualTo("namespace shop is still being deleted");
        assertThat(api.writes).isEmpty();

        api.ending.clear();
        api.namespaces.clear();
        assertThat(act(run(1, "Deployment")).phase()).isEqualTo(Phase.Applied);
    }

    /** An application in a foreign namespace could use the service accounts and Secrets of that namespace. */
    @Test
    void createsNothingInAForeignNamespace() {
        api.namespaces.add("shop");

        CommandOutcome outcome = act(run(1, "Deployment"));

        assertThat(outcome.phase()).isEqualTo(Phase.Blocked);
        assertThat(outcome.reason()).isEqualTo("NamespaceNotAllowed");
        assertThat(outcome.message())
                .isEqualTo("namespace shop is not one of QONNECT's, and nothing was made in it. If applications may use"
                        + " what is there: kubectl label namespace shop qonnect.io/applications=allowed");
        assertThat(api.writes).isEmpty();

        api.allowed.add("shop");
        assertThat(act(run(1, "Deployment")).phase()).isEqualTo(Phase.Applied);
    }

    /** Removing the label that allows applications in a namespace does not stop running components. */
    @Test
    void keepsRunningComponentsInAClosedNamespace() {
        api.namespaces.add("shop");
        api.allowed.add("shop");
        act(run(1, "Service", "Deployment"));
        api.allowed.clear();
        ComponentReconciler next = TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect"));
        ObjectRef service = ObjectRef.of(object("Service"));

        api.deletedByOthers(service);
        assertThat(next.reconcile(run(1, "Service", "Deployment"), inventory()).phase())
                .isEqualTo(Phase.Applied);
        assertThat(api.objects).containsKey(service);
        assertThat(next.reconcile(run(2, "Service", "Deployment"), inventory()).phase())
                .isEqualTo(Phase.Applied);

        // simulate that somebody deleted the namespace and created it again for another purpose
        api.objects.clear();
        assertThat(next.reconcile(run(2, "Service", "Deployment"), inventory()).reason())
                .isEqualTo("NamespaceNotAllowed");
        assertThat(api.objects).isEmpty();
    }

    @Test
    void noticesAClosedNamespaceWithoutARestart() {
        api.namespaces.add("shop");
        api.allowed.add("shop");
        act(run(1, "Deployment"));
        api.allowed.clear();
        api.objects.clear();

        assertThat(act(run(2, "Deployment")).reason()).isEqualTo("NamespaceNotAllowed");
        assertThat(api.objects).isEmpty();
    }

    @Test
    void dropsAStaleCommand() {
        act(run(5, "Deployment"));
        api.writes.clear();

        CommandOutcome outcome = act(run(4, "Deployment", "Service"));

        assertThat(outcome.phase()).isEqualTo(Phase.Stale);
        assertThat(outcome.message())
                .isEqualTo("the command of decision 7.4 came after decision 7.5 was acted on; it was dropped");
        assertThat(api.writes).isEmpty();
    }

    /**
     * An agent is paused after it has written the inventory, and continues after another agent has executed a newer
     * command. The paused agent must not touch the newer objects.
     */
    @Test
    void keepsObjectsOfANewerCommandByAnotherAgent() {
        act(run(5, "Deployment"));
        ObjectRef ref = ObjectRef.of(object("Deployment"));
        AppInventory paused = inventory();
        act(run(6, "Deployment"));
        AppInventory newer = inventory();
        // restore the inventory that the paused agent remembers
        api.inventories.put(REVIEWS.application(), paused);
        api.writes.clear();

        CommandOutcome outcome = reconciler.reconcile(run(5, "Deployment"), paused);

        assertThat(outcome.phase()).isEqualTo(Phase.Stale);
        assertThat(outcome.message()).contains("7.6", "7.5", "It was not touched.");
        assertThat(reconciler.reconcile(stop(5), paused).phase()).isEqualTo(Phase.ObjectsGone);
        assertThat(api.objects).containsKey(ref);
        assertThat(api.writes).noneMatch(w -> w.startsWith("apply") || w.startsWith("delete"));
        api.inventories.put(REVIEWS.application(), newer);
    }

    /**
     * If the command were applied in part, its Job could run here before the refusal, and then run a second time in
     * another cluster.
     */
    @Test
    void changesNothingIfAKindIsNotServed() {
        ObjectNode certificate = object("Certificate").put("apiVersion", InMemoryMemberApi.UNSERVED);

        CommandOutcome outcome = act(run(1, object("Job"), certificate));

        assertThat(outcome.phase()).isEqualTo(Phase.Refused);
        assertThat(outcome.reason()).isEqualTo("KindNotServed");
        assertThat(api.objects).isEmpty();
        assertThat(outcome.inventory()).as("its newest version").isEqualTo(inventory());
        assertThat(act(stop(2)).phase()).isEqualTo(Phase.ObjectsGone);
    }

    /** Controllers write the status often while pods start. */
    @Test
    void retriesAfterAConcurrentStatusUpdate() {
        ObjectNode worker = named("worker");
        act(run(1, object("Deployment"), worker));
        ObjectNode status = Json.mapper().createObjectNode();
        status.withObject("/status").put("readyReplicas", 1);
        api.afterApply = () -> api.changedByOthers(ObjectRef.of(worker), "kube-controller-manager", status);

        assertThat(act(run(2, object("Deployment"), worker)).phase()).isEqualTo(Phase.Applied);
    }

    @Test
    void keepsAConcurrentApplyOfAnotherAgent() {
        ObjectNode worker = named("worker");
        act(run(1, object("Deployment"), worker));
        ObjectNode newer = Json.mapper().createObjectNode();
        newer.withObject("/metadata/annotations").put(OwnershipLabeler.STAMP, new Stamp(7, 9).text());
        api.afterApply = () -> api.changedByOthers(ObjectRef.of(worker), "agent", newer);

        CommandOutcome outcome = act(run(2, object("Deployment"), worker));

        assertThat(outcome.phase()).isEqualTo(Phase.Stale);
        assertThat(outcome.message()).startsWith("Deployment shop/worker was written for decision 7.9");
    }

    private static ObjectNode named(String name) {
        ObjectNode deployment = object("Deployment");
        deployment.withObject("/metadata").put("name", name);
        return deployment;
    }

    @Test
    void remembersTheStampOfAStoppedComponent() throws ApiFailure {
        act(run(5, "Deployment"));
        act(stop(6));
        reconciler.recordGone(REVIEWS, inventory(), Instant.EPOCH);

        assertThat(act(run(5, "Deployment")).phase()).isEqualTo(Phase.Stale);
        assertThat(api.objects).isEmpty();
    }

    @Test
    void removesObjectsThatAreNoLongerListed() {
        act(run(1, "Service", "Deployment"));

        act(run(2, "Deployment"));

        assertThat(api.objects.keySet()).extracting(ObjectRef::kind).containsExactly("Deployment");
    }

    /**
     * Only old objects that serve may stay during a replacement. An old Job would run in parallel with the new Job, and
     * an old autoscaler would counteract the command.
     */
    @Test
    void keepsOnlyServingObjectsDuringAReplacement() {
        act(run(1, "Service", "Deployment", "Job", "HorizontalPodAutoscaler"));

        CommandOutcome outcome =
                reconciler.reconcile(run(2, named("worker")), inventory(), ReconcileContext.alone(false));

        assertThat(outcome.phase()).isEqualTo(Phase.Applied);
        assertThat(api.objects.keySet())
                .extracting(ObjectRef::text)
                .containsExactlyInAnyOrder("Deployment shop/reviews", "Deployment shop/worker", "Service shop/reviews");
        assertThat(inventory().components().values())
                .flatExtracting(InventoryEntry::objects)
                .containsExactlyInAnyOrderElementsOf(api.objects.keySet());
    }

    @Test
    void neverRunsTwoWorkloadsOnOneVolume() {
        ObjectNode claim = object("PersistentVolumeClaim");
        claim.withObject("/spec/resources/requests").put("storage", "1Gi");
        act(run(1, claim, object("ConfigMap"), object("Deployment")));

        reconciler.reconcile(run(2, claim, named("worker")), inventory(), ReconcileContext.alone(false));

        assertThat(api.objects.keySet())
                .extracting(ObjectRef::text)
                .contains("ConfigMap shop/reviews", "Deployment shop/worker")
                .doesNotContain("Deployment shop/reviews");
    }

    /**
     * Both API versions refer to the same object, so deleting the reference with the old version would delete the
     * object that was just applied.
     */
    @Test
    void keepsAnObjectListedInAnotherVersion() {
        act(run(1, autoscaler("autoscaling/v1")));

        act(run(2, autoscaler("autoscaling/v2")));

        assertThat(api.objects).hasSize(1);
        assertThat(inventory().components().values())
                .flatExtracting(InventoryEntry::objects)
                .containsExactly(ObjectRef.of(autoscaler("autoscaling/v2")));
        assertThat(api.writes).noneMatch(w -> w.startsWith("delete"));
    }

    @Test
    void neverTakesOverAForeignObject() {
        api.namespaces.add("shop");
        api.allowed.add("shop");
        ObjectNode foreign = object("Service");
        api.objects.put(ObjectRef.of(foreign), foreign);

        CommandOutcome outcome = act(run(1, "Service", "Deployment"));

        assertThat(outcome.phase()).isEqualTo(Phase.Blocked);
        assertThat(outcome.reason()).isEqualTo("AlreadyExists");
        assertThat(outcome.message())
                .isEqualTo("Service shop/reviews exists and is not of shop/shop/reviews; it was not touched."
                        + " Remove or rename one of the two, or publish the application with --adopt (adopt: true),"
                        + " which takes over what is there.");
        assertThat(api.objects).containsOnlyKeys(ObjectRef.of(foreign));
    }

    @Test
    void deletesOnlyObjectsWithItsLabels() {
        act(run(1, "Service", "Deployment"));
        ObjectRef service = ObjectRef.of(object("Service"));
        api.objects.put(service, object("Service"));

        CommandOutcome outcome = act(stop(2));

        assertThat(api.objects).containsOnlyKeys(service);
        assertThat(outcome.phase()).isEqualTo(Phase.Stopping);
        assertThat(act(stop(2)).phase()).isEqualTo(Phase.ObjectsGone);
    }

    @Test
    void deletesTheOthersIfOneDeletionFails() {
        act(run(1, "Certificate", "Deployment", "Service"));
        api.kept.add("Certificate");

        CommandOutcome outcome = act(stop(2));

        assertThat(outcome.phase()).isEqualTo(Phase.Denied);
        assertThat(outcome.message()).isEqualTo("cannot delete Certificate shop/reviews");
        assertThat(api.objects.keySet()).extracting(ObjectRef::kind).containsExactly("Certificate");
    }

    @Test
    void keepsANamespaceThatItDidNotCreate() throws ApiFailure {
        api.namespaces.add("shop");
        api.allowed.add("shop");
        act(run(1, "Deployment"));
        act(stop(2));
        reconciler.removeNamespace(reconciler.recordGone(REVIEWS, inventory(), Instant.EPOCH), false);

        assertThat(api.namespaces).containsExactly("shop");
    }

    @Test
    void keepsANamespaceRecreatedByOthers() throws ApiFailure {
        act(run(1, "Deployment"));
        act(stop(2));
        api.labelled.clear();

        AppInventory left =
                reconciler.removeNamespace(reconciler.recordGone(REVIEWS, inventory(), Instant.EPOCH), false);

        assertThat(api.namespaces).containsExactly("shop");
        assertThat(left.namespaceCreated()).isFalse();
    }

    @Test
    void removesItsEmptyNamespace() throws ApiFailure {
        act(run(1, "Deployment"));
        act(stop(2));
        reconciler.removeNamespace(reconciler.recordGone(REVIEWS, inventory(), Instant.EPOCH), false);

        assertThat(api.namespaces).isEmpty();
    }

    @Test
    void keepsANamespaceWithChangedPodSecurity() throws ApiFailure {
        act(run(1, "Deployment"));
        act(stop(2));
        api.privileged.add("shop");
        AppInventory left =
                reconciler.removeNamespace(reconciler.recordGone(REVIEWS, inventory(), Instant.EPOCH), false);
        assertThat(api.namespaces).containsExactly("shop");

        reconciler.removeNamespace(left, true);
        assertThat(api.namespaces).isEmpty();
    }

    @Test
    void continuesOnceAnUnreadableInventoryIsRepaired() {
        act(run(1, "Deployment"));
        AppInventory right = inventory();
        AppInventory wrong =
                new AppInventory(right.application(), right.resourceVersion(), true, Map.of(), "it cannot be read");
        api.inventories.put(right.application(), wrong);
        assertThat(reconciler.reconcile(run(2, "Deployment"), wrong).reason()).isEqualTo("InventoryUnreadable");

        api.inventories.put(right.application(), right);
        assertThat(reconciler.reconcile(run(2, "Deployment"), wrong).phase()).isEqualTo(Phase.Applied);
    }

    @Test
    void reachesTheSameStateWhicheverWriteFails() {
        act(run(1, "Service", "Deployment"));
        var wanted = List.copyOf(api.objects.keySet());
        int writes = api.writes.size();
        for (int failing = 1; failing <= writes; failing++) {
            InMemoryMemberApi other = new InMemoryMemberApi();
            other.failWrite = failing;
            ComponentReconciler again = TestReconcilers.reconciler(other, new OwnershipLabeler("qonnect"));
            Command command = run(1, "Service", "Deployment");

            CommandOutcome first = again.reconcile(command, other.inventory(REVIEWS.application()));
            CommandOutcome second = again.reconcile(command, other.inventory(REVIEWS.application()));

            assertThat(first.phase()).as("write %d", failing).isEqualTo(Phase.Retry);
            assertThat(second.phase()).as("write %d", failing).isEqualTo(Phase.Applied);
            assertThat(other.objects.keySet()).as("write %d", failing).containsExactlyElementsOf(wanted);
            assertThat(other.inventory(REVIEWS.application()).namespaceCreated())
                    .as("write %d", failing)
                    .isTrue();
        }
    }

    @Test
    void keepsTheStampOutOfThePodTemplate() {
        act(run(1, "Deployment"));
        JsonNode before = template();

        act(run(2, "Deployment"));

        assertThat(template()).isEqualTo(before);
        assertThat(deployment().at("/metadata/annotations/qonnect.io~1stamp").asText())
                .isEqualTo("7.2");
    }

    private JsonNode deployment() {
        return api.find(ObjectRef.of(object("Deployment"))).orElseThrow();
    }

    private JsonNode template() {
        return deployment().at("/spec/template").deepCopy();
    }

    private CommandOutcome act(Command command) {
        return reconciler.reconcile(command, inventory());
    }

    private AppInventory inventory() {
        return api.inventory(REVIEWS.application());
    }

    private static Command run(long seq, String... kinds) {
        return run(
                seq, Arrays.stream(kinds).map(ComponentReconcilerTest::object).toArray(ObjectNode[]::new));
    }

    private static Command run(long seq, ObjectNode... objects) {
        return Command.builder(REVIEWS, new Stamp(7, seq), 3, Command.Action.Run)
                .replicas(1)
                .objects(List.of(objects))
                .build();
    }

    private static Command stop(long seq) {
        return Command.builder(REVIEWS, new Stamp(7, seq), 3, Command.Action.Stop)
                .build();
    }

    private static ObjectNode autoscaler(String apiVersion) {
        return object("HorizontalPodAutoscaler").put("apiVersion", apiVersion);
    }

    private static ObjectNode object(String kind) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", kind.equals("Deployment") ? "apps/v1" : "v1").put("kind", kind);
        object.putObject("metadata").put("name", "reviews").put("namespace", "shop");
        if (kind.equals("Deployment")) {
            object.putObject("spec")
                    .put("replicas", 1)
                    .putObject("template")
                    .putObject("metadata")
                    .putObject("labels")
                    .put("app", "reviews");
        }
        return object;
    }
}
