package io.qonnect.agent.loop;

import static io.qonnect.kb.fixture.ShopObjects.claim;
import static io.qonnect.kb.fixture.ShopObjects.configMap;
import static io.qonnect.kb.fixture.ShopObjects.deployment;
import static io.qonnect.kb.fixture.ShopObjects.job;
import static io.qonnect.kb.fixture.ShopObjects.kept;
import static io.qonnect.kb.fixture.ShopObjects.service;
import static io.qonnect.kb.fixture.ShopObjects.statefulSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.fixture.ShopObjects;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that objects belong to the application rather than to one component. An object may pass to another component,
 * be shared by several components, or be left running.
 */
class ObjectOwnershipTransferTest {
    private static final AppKey SHOP = AppKey.parse("shop");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports reports = new RecordedReports();
    private AgentLoop loop = AgentFixture.started(api, threads, reports);

    @Test
    void handsObjectsOverWithTheirUidAndPods() {
        Command old = run("old", 1, claim("data"), service("db"), deployment("db"));
        loop.onCommand(old);
        JsonNode template = live(deployment("db")).at("/spec/template");
        api.writes().clear();

        loop.onCommand(run("db", 2, claim("data"), service("db"), deployment("db")));
        // the timers of the first agent end with its process
        SimulatedThreads restarted = new SimulatedThreads();
        loop = AgentFixture.started(api, restarted, reports);
        loop.onCommand(old);
        loop.onCommand(stop("old", 3, Command.Action.Stop, true));
        restarted.pass(60_000);

        assertThat(api.writes()).noneMatch(write -> write.startsWith("delete"));
        assertThat(OwnershipLabeler.ownerOf(live(claim("data"))).component()).isEqualTo("db");
        assertThat(live(deployment("db")).at("/spec/template")).isEqualTo(template);
        assertThat(last("old").condition()).isEqualTo(CopyCondition.Gone);
    }

    /**
     * The lead sends an old copy a command with a new stamp and the old generation when it suspends the copy's
     * CronJobCommandEditor.
     */
    @Test
    void takesNothingBackForALaterStampOfTheOldGeneration() {
        loop.onCommand(run("old", 1, service("db")));
        loop.onCommand(run("db", 2, service("db")));

        loop.onCommand(Command.builder(SHOP.component("old"), new Stamp(7, 3), 1, Command.Action.Run)
                .replicas(1)
                .objects(List.of(service("db")))
                .build());

        assertThat(OwnershipLabeler.ownerOf(live(service("db"))).component()).isEqualTo("db");
    }

    /**
     * The agent never saw generation 2, because its command was superseded before the agent read it. A later command
     * with that generation must not take the Service back from its new component.
     */
    @Test
    void takesNothingBackForALaterStampOfASkippedGeneration() {
        loop.onCommand(run("old", 1, service("db")));
        loop.onCommand(run("db", 3, service("db")));

        loop.onCommand(Command.builder(SHOP.component("old"), new Stamp(7, 4), 2, Command.Action.Run)
                .replicas(1)
                .objects(List.of(service("db")))
                .build());

        assertThat(OwnershipLabeler.ownerOf(live(service("db"))).component()).isEqualTo("db");
    }

    @Test
    void createsWhatAComponentOnceGaveUpWhenItReturnsToTheCluster() {
        loop.onCommand(run("old", 1, service("db")));
        loop.onCommand(run("db", 2, service("db")));
        loop.onCommand(stop("db", 3, Command.Action.Stop, true));
        loop.onCommand(stop("old", 4, Command.Action.Stop, false));
        threads.pass(5_000);

        loop.onCommand(Command.builder(SHOP.component("old"), new Stamp(7, 5), 4, Command.Action.Run)
                .replicas(1)
                .objects(List.of(service("db")))
                .build());

        assertThat(exists(service("db"))).isTrue();
    }

    /**
     * The lead goes on listing a kept CronJob in the old component's command in order to suspend the CronJob. Such a
     * command must not take the object back once its new component has it.
     */
    @Test
    void changesAKeptObjectOnlyUntilItsNewComponentHasIt() {
        ObjectNode changed = service("db");
        changed.withObject("/metadata/annotations").put("changed", "true");
        loop.onCommand(run("old", 1, service("db")));
        loop.onCommand(run("old", 2).withObjects(List.of(changed), List.of(), List.of("Service/db")));
        assertThat(live(changed).at("/metadata/annotations").has("changed")).isTrue();

        loop.onCommand(run("db", 3, service("db")));
        loop.onCommand(run("old", 4).withObjects(List.of(changed), List.of(), List.of("Service/db")));

        assertThat(OwnershipLabeler.ownerOf(live(changed)).component()).isEqualTo("db");
    }

    @Test
    void namesTheNewComponentInThePodsOnceTheyChangeAnyway() {
        loop.onCommand(run("old", 1, deployment("db")));

        loop.onCommand(run("db", 2, deployment("db", "settings")));

        assertThat(live(deployment("db"))
                        .at("/spec/template/metadata/labels")
                        .path(OwnershipLabeler.COMPONENT)
                        .asText())
                .isEqualTo("db");
    }

    @Test
    void doesNotWaitForThePodsOfAWorkloadThatWasHandedOver() {
        loop.onCommand(run("old", 1, deployment("db")));
        ObjectNode pod = ShopObjects.object("v1", "Pod", "db-5d9-x");
        pod.withObject("/metadata")
                .set(
                        "labels",
                        live(deployment("db"))
                                .withObject("/spec/template/metadata/labels")
                                .put("pod-template-hash", "5d9"));
        pod.withObject("/metadata")
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "apps/v1")
                .put("kind", "ReplicaSet")
                .put("name", "db-5d9");
        api.make(pod);

        loop.onCommand(run("db", 2, deployment("db")));
        loop.onCommand(stop("old", 3, Command.Action.Stop, true));
        threads.pass(5_000);

        assertThat(last("old").condition()).isEqualTo(CopyCondition.Gone);
    }

    @Test
    void doesNotRunAHandedJobAgain() {
        loop.onCommand(run("old", 1, job("fill")));
        api.deletedByOthers(ObjectRef.of(job("fill")));

        loop.onCommand(run("db", 2, job("fill")));

        assertThat(exists(job("fill"))).isFalse();
    }

    @Test
    void keepsWhatACommandHoldsForAnotherComponent() {
        loop.onCommand(run("shop", 1, configMap("own", "1"), claim("data")));

        Command holding = run("shop", 2, configMap("own", "1"));
        loop.onCommand(holding.withObjects(holding.objects(), List.of(), List.of("PersistentVolumeClaim/data")));
        threads.pass(700_000);

        assertThat(exists(claim("data"))).isTrue();
    }

    @Test
    void removesASharedObjectWithItsLastUser() {
        loop.onCommand(run("web", 1, configMap("settings", "1")));
        loop.onCommand(sharing("worker", 2, configMap("settings", "2")));
        loop.onCommand(run("web", 1, configMap("settings", "1")));
        assertThat(live(configMap("settings", "")).at("/data/value").asText()).isEqualTo("2");

        loop.onCommand(stop("worker", 4, Command.Action.Stop, false));
        threads.pass(5_000);
        assertThat(OwnershipLabeler.ownerOf(live(configMap("settings", ""))).component())
                .isEqualTo("web");

        loop.onCommand(stop("web", 3, Command.Action.Stop, false));
        threads.pass(5_000);
        assertThat(exists(configMap("settings", ""))).isFalse();
    }

    @Test
    void usesASharedObjectThatTheClusterProvides() {
        api.make(configMap("settings", "theirs"));

        loop.onCommand(sharing("worker", 1, configMap("settings", "ours")));

        assertThat(last("worker").condition()).isEqualTo(CopyCondition.Available);
        assertThat(live(configMap("settings", "")).at("/data/value").asText()).isEqualTo("theirs");
    }

    @Test
    void leavesWhatHelmsResourcePolicyKeepsAndTakesItBack() {
        loop.onCommand(run("db", 1, kept(claim("data")), kept(claim("old")), statefulSet("db")));
        api.make(kept(claim("data-db-0")));
        JsonNode uid = live(claim("data")).at("/metadata/uid");

        loop.onCommand(run("db", 2, kept(claim("data")), statefulSet("db")));
        loop.onCommand(stop("db", 3, Command.Action.Stop, true));
        threads.pass(60_000);
        assertThat(List.of(claim("data"), claim("old"), claim("data-db-0"))).allMatch(this::exists);
        assertThat(exists(statefulSet("db"))).isFalse();
        assertThat(last("db").condition()).isEqualTo(CopyCondition.Gone);
        assertThat(last("db").kept()).isNull();

        loop.onCommand(run("db", 4, kept(claim("data"))));
        assertThat(live(claim("data")).at("/metadata/uid")).isEqualTo(uid);
        assertThat(OwnershipLabeler.ownerOf(live(claim("data"))).component()).isEqualTo("db");
    }

    @Test
    void removesAKeptWorkloadWhenItsComponentMoves() {
        loop.onCommand(run("web", 1, kept(deployment("web"))));

        loop.onCommand(stop("web", 2, Command.Action.Stop, false));

        assertThat(exists(deployment("web"))).isFalse();
    }

    @Test
    void leavesEverythingRunningWhenOrphaned() {
        loop.onCommand(run("db", 1, claim("data"), statefulSet("db")));
        api.make(claim("data-db-0"));
        api.writes().clear();

        loop.onCommand(stop("db", 2, Command.Action.Release, false));
        threads.pass(120_000);

        assertThat(api.writes()).noneMatch(write -> write.startsWith("delete"));
        assertThat(live(statefulSet("db")).at("/metadata/labels")).isEmpty();
        assertThat(last("db").condition()).isEqualTo(CopyCondition.Gone);
        assertThat(last("db").kept()).isNull();
    }

    @Test
    void saysThatNothingWasAdopted() {
        loop.onCommand(Command.builder(SHOP.component("web"), new Stamp(7, 1), 1, Command.Action.Run)
                .replicas(1)
                .objects(List.of(service("web")))
                .adopt(true)
                .build());

        assertThat(last("web").reason()).isEqualTo(Command.NOTHING_ADOPTED);
    }

    private static Command run(String component, long seq, JsonNode... objects) {
        return Command.builder(SHOP.component(component), new Stamp(7, seq), seq, Command.Action.Run)
                .replicas(1)
                .objects(List.of(objects))
                .build();
    }

    private static Command sharing(String component, long seq, JsonNode shared) {
        return run(component, seq).withObjects(List.of(service(component)), List.of(shared), List.of());
    }

    private static Command stop(String component, long seq, Command.Action action, boolean forGood) {
        return Command.builder(SHOP.component(component), new Stamp(7, seq), seq, action)
                .permanent(forGood)
                .build();
    }

    private boolean exists(JsonNode manifest) {
        return api.find(ObjectRef.of(manifest)).isPresent();
    }

    private JsonNode live(JsonNode manifest) {
        return api.find(ObjectRef.of(manifest)).orElseThrow();
    }

    private ComponentReport last(String component) {
        return reports.components.stream()
                .filter(report -> report.component().component().equals(component))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }
}
