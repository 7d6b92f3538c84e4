package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the data of a component is deleted together with the component, and in no other case. */
class ClaimLifecycleTest {
    private static final ComponentKey STORE = ComponentKey.parse("shop/shop/store");
    private static final ObjectRef DATA = claim("data");
    private static final ObjectRef MADE = claim("log-db-0");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports reports = new RecordedReports();
    private AgentLoop loop = AgentFixture.started(api, threads, reports);

    @BeforeEach
    void createComponentWithData() {
        loop.onCommand(run(1, object(DATA, "volume-1")));
        api.make(object(MADE, "volume-2"));
    }

    @Test
    void keepsClaimsWhenTheComponentMovesAway() throws Exception {
        loop.onCommand(stop(2, false));
        threads.pass(60_000);

        assertThat(api.find(ref("StatefulSet", "db"))).isEmpty();
        assertThat(api.find(DATA)).isPresent();
        assertThat(api.find(MADE)).isPresent();
        assertThat(last().condition()).isEqualTo(CopyCondition.Gone);
        assertThat(last().kept()).isEqualTo("data, log-db-0");
    }

    /**
     * The agent forgets a stopped component after a month, unless the component left claims behind. Such claims must
     * still be deleted with the component later.
     */
    @Test
    void deletesOldClaimsWithTheComponent() throws Exception {
        loop.onCommand(stop(2, false));
        threads.pass(Duration.ofDays(40).toMillis());
        loop = AgentFixture.started(api, threads, reports);

        loop.onCommand(stop(3, true));
        threads.pass(60_000);

        assertThat(api.find(DATA)).isEmpty();
        assertThat(api.find(MADE)).isEmpty();
        assertThat(last().stamp()).isEqualTo(new Stamp(7, 3));
        assertThat(last().condition()).isEqualTo(CopyCondition.Gone);
        assertThat(last().kept()).isNull();
        assertThat(api.namespace("shop")).isEmpty();
    }

    @Test
    void reusesClaimsWhenTheComponentReturns() throws Exception {
        loop.onCommand(stop(2, false));
        threads.pass(60_000);
        String uid = uid(DATA);

        loop.onCommand(run(3, object(DATA, "volume-1")));
        threads.pass(60_000);

        assertThat(uid(DATA)).isEqualTo(uid);
        assertThat(api.find(MADE)).isPresent();
    }

    @Test
    void deletesClaimsWithARunningComponent() throws Exception {
        loop.onCommand(stop(2, true));
        threads.pass(60_000);

        assertThat(api.find(DATA)).isEmpty();
        assertThat(api.find(MADE)).isEmpty();
    }

    @Test
    void deletesUnboundClaimsAtOnce() throws Exception {
        ObjectRef unbound = claim("unbound");
        loop.onCommand(run(2, object(DATA, "volume-1"), object(unbound, "")));

        loop.onCommand(stop(3, false));
        threads.pass(60_000);

        assertThat(api.find(unbound)).isEmpty();
        assertThat(api.find(DATA)).isPresent();
    }

    /**
     * A similar name does not make a claim part of the component, and claims that another component lists belong to
     * that other component.
     */
    @Test
    void keepsClaimsWithASimilarPrefix() throws Exception {
        ObjectRef other = claim("log-db-backup-0");
        api.make(object(other, "volume-3"));

        loop.onCommand(stop(2, true));
        threads.pass(60_000);

        assertThat(api.find(other)).isPresent();
    }

    /**
     * A wish renames the component but not its StatefulSet. The renamed component starts while the old one is still
     * being removed.
     */
    @Test
    void keepsClaimsTakenOverByARenamedComponent() throws Exception {
        ComponentKey database = ComponentKey.parse("shop/shop/database");
        loop.onCommand(stop(2, true));
        loop.onCommand(run(database, 3));
        threads.pass(60_000);

        assertThat(owner("db")).isEqualTo("database");
        assertThat(api.find(DATA)).isEmpty();
        assertThat(api.find(MADE)).isPresent();
        assertThat(last(STORE).condition()).isEqualTo(CopyCondition.Gone);
        assertThat(last(STORE).kept()).isNull();

        loop.onCommand(Command.builder(database, new Stamp(7, 4), 3, Command.Action.Stop)
                .permanent(true)
                .build());
        threads.pass(60_000);
        assertThat(api.find(MADE)).isEmpty();
    }

    /**
     * The component never started, because a foreign StatefulSet with the same name already existed. The claims belong
     * to that StatefulSet.
     */
    @Test
    void keepsForeignClaimsThatBlockedAComponent() throws Exception {
        ObjectRef theirs = claim("log-my-own-db-0");
        api.make(set("my-own-db", "log"));
        api.make(object(theirs, "volume-3"));
        ComponentKey late = ComponentKey.parse("shop/other/late");
        loop.onCommand(Command.builder(late, new Stamp(7, 2), 3, Command.Action.Run)
                .replicas(1)
                .objects(List.of(set("my-own-db", "log")))
                .build());
        assertThat(last(late).condition()).isEqualTo(CopyCondition.Blocked);

        loop.onCommand(Command.builder(late, new Stamp(7, 3), 3, Command.Action.Stop)
                .permanent(true)
                .build());
        threads.pass(60_000);

        assertThat(last(late).condition()).isEqualTo(CopyCondition.Gone);
        assertThat(api.find(theirs)).isPresent();
    }

    private String owner(String set) throws Exception {
        return api.find(ref("StatefulSet", set))
                .orElseThrow()
                .path("metadata")
                .path("labels")
                .path(OwnershipLabeler.COMPONENT)
                .asText();
    }

    private ComponentReport last(ComponentKey component) {
        return reports.components.stream()
                .filter(r -> r.component().equals(component))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private ComponentReport last() {
        return reports.components.get(reports.components.size() - 1);
    }

    private String uid(ObjectRef ref) {
        return api.find(ref).orElseThrow().at("/metadata/uid").asText();
    }

    private static Command run(long seq, ObjectNode... claims) {
        return run(STORE, seq, claims);
    }

    private static Command run(ComponentKey component, long seq, ObjectNode... claims) {
        List<JsonNode> objects = new ArrayList<>(List.of(claims));
        objects.add(set("db", "log"));
        return Command.builder(component, new Stamp(7, seq), 3, Command.Action.Run)
                .replicas(1)
                .objects(objects)
                .build();
    }

    private static ObjectNode set(String name, String template) {
        ObjectNode set = object(ref("StatefulSet", name), "");
        set.putObject("spec")
                .putArray("volumeClaimTemplates")
                .addObject()
                .putObject("metadata")
                .put("name", template);
        return set;
    }

    private static Command stop(long seq, boolean forGood) {
        return Command.builder(STORE, new Stamp(7, seq), 3, Command.Action.Stop)
                .permanent(forGood)
                .build();
    }

    private static ObjectRef claim(String name) {
        return ref("PersistentVolumeClaim", name);
    }

    private static ObjectRef ref(String kind, String name) {
        return new ObjectRef(kind.equals("StatefulSet") ? "apps/v1" : "v1", kind, "shop", name);
    }

    private static ObjectNode object(ObjectRef ref, String volume) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", ref.apiVersion()).put("kind", ref.kind());
        object.putObject("metadata").put("name", ref.name()).put("namespace", ref.namespace());
        if (!volume.isEmpty()) {
            object.putObject("spec").put("volumeName", volume);
        }
        object.withObject("/spec/resources/requests").put("storage", "1Gi");
        return object;
    }
}
