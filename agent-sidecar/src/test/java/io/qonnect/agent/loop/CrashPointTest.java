package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.AppInventory;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObjectOwner;
import io.qonnect.agent.observe.WorkloadView;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.InMemoryMemberApi.Died;
import io.qonnect.agent.reconcile.TestReconcilers;
import io.qonnect.agent.reconcile.api.KubeObjects;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.prune.ObsoleteObjectFinder;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Crashes the agent after each write to the API server in turn; the write has succeeded, but its response is lost. The
 * next agent reads the inventories and the topic again. The final state must be the same as without a crash, and no
 * object that belongs to the final state may be deleted in between.
 */
class CrashPointTest {
    private static final String WEB = "shop/shop/web";
    private static final String DB = "shop/shop/db";

    /** A named sequence of commands, in the order of the topic. */
    record Story(String name, List<Command> commands) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Story> stories() {
        return Stream.of(
                new Story("first", List.of(run(WEB, 1, "a", "b", "c"))),
                new Story("update that drops one object", List.of(run(WEB, 1, "a", "b"), run(WEB, 2, "b", "c"))),
                new Story(
                        "a workload takes the place of another",
                        List.of(run(WEB, 1, "Old", "a"), run(WEB, 2, "New", "b"))),
                new Story("stopped for good", List.of(run(WEB, 1, "a", "b"), stop(WEB, 2))),
                new Story("stopped and run again", List.of(run(WEB, 1, "a"), stop(WEB, 2), run(WEB, 3, "a"))),
                new Story(
                        "one of two moves away",
                        List.of(run(WEB, 1, "a"), run(DB, 2, "d"), stop(WEB, 3), run(DB, 4, "d", "e"))),
                new Story(
                        "both move away, the last takes the namespace along",
                        List.of(run(WEB, 1, "a"), run(DB, 2, "d"), stop(WEB, 3), stop(DB, 4))));
    }

    @ParameterizedTest
    @MethodSource("stories")
    void reachesTheSameStateAfterACrash(Story story) {
        InMemoryMemberApi whole = new InMemoryMemberApi();
        tell(whole, story.commands());
        int writes = whole.writes().size();
        assertThat(writes).isGreaterThan(2);

        for (int point = 1; point <= writes; point++) {
            InMemoryMemberApi api = new InMemoryMemberApi();
            api.dieAfter(point);
            boolean died = false;
            try {
                tell(api, story.commands());
            } catch (Died expected) {
                died = true;
            }
            assertThat(died).as("dies after write %d of %d", point, writes).isTrue();
            int before = api.writes().size();

            tell(api, compacted(story.commands()));

            assertThat(state(api)).as("after write %d of %d", point, writes).isEqualTo(state(whole));
            for (ObjectRef wanted : objects(whole)) {
                assertThat(api.writes().subList(before, api.writes().size()))
                        .as("after write %d of %d", point, writes)
                        .doesNotContain("delete " + wanted.text());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("stories")
    void writesNothingAfterARestart(Story story) {
        InMemoryMemberApi api = new InMemoryMemberApi();
        tell(api, story.commands());
        api.writes().clear();

        tell(api, compacted(story.commands()));
        tell(api, story.commands());

        assertThat(api.writes()).isEmpty();
    }

    /**
     * Starts a new agent, which reads the inventories and then the commands, and lets enough time pass for it to
     * finish.
     */
    private static void tell(InMemoryMemberApi api, List<Command> commands) {
        SimulatedThreads threads = new SimulatedThreads();
        AgentLoop loop = new AgentLoop(
                TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect")),
                threads,
                new RecordedReports(),
                threads.clock(),
                Duration.ofMinutes(1));
        loop.remember(api.inventories());
        loop.onListed();
        for (Command command : commands) {
            loop.onCommand(command);
            becomeAvailable(loop, command);
            threads.pass(60_000);
        }
        threads.pass(600_000);
    }

    private static void becomeAvailable(AgentLoop loop, Command command) {
        ObjectOwner owner = OwnershipLabeler.owner(command.component());
        KubeObjects.refsOf(command).stream()
                .filter(ObsoleteObjectFinder::isWorkload)
                .forEach(ref -> loop.watched()
                        .workload(new WorkloadView(
                                ref,
                                owner,
                                command.stamp().text(),
                                false,
                                true,
                                1,
                                1,
                                1,
                                1,
                                1,
                                false,
                                "1",
                                false,
                                null,
                                WorkloadView.Stage.Normal)));
        loop.onChanged(owner);
    }

    /** Returns what compaction leaves in a topic: the last command of each component. */
    private static List<Command> compacted(List<Command> commands) {
        Map<ComponentKey, Command> last = new LinkedHashMap<>();
        commands.forEach(command -> {
            last.remove(command.component());
            last.put(command.component(), command);
        });
        return new ArrayList<>(last.values());
    }

    /** Returns the objects and inventories without versions and times. */
    private static Map<String, String> state(InMemoryMemberApi api) {
        Map<String, String> state = new TreeMap<>();
        for (ObjectRef ref : objects(api)) {
            ObjectNode object = (ObjectNode) api.find(ref).orElseThrow();
            object.withObject("/metadata").remove(List.of("resourceVersion", "uid"));
            state.put(ref.text(), object.toString());
        }
        for (AppInventory inventory : api.inventories()) {
            inventory.components().forEach((name, entry) -> state.put("entry " + name, text(entry)));
            state.put("made the namespace", Boolean.toString(inventory.namespaceCreated()));
        }
        state.put("namespace", Boolean.toString(api.namespace("shop").isPresent()));
        return state;
    }

    private static String text(InventoryEntry entry) {
        return entry.stamp().text() + " " + entry.action() + " " + entry.objects() + " "
                + (entry.goneSince() == null ? "" : "gone");
    }

    private static List<ObjectRef> objects(InMemoryMemberApi api) {
        List<ObjectRef> there = new ArrayList<>();
        for (String name : new String[] {"a", "b", "c", "d", "e", "Old", "New"}) {
            ObjectRef ref = ObjectRef.of(object(name));
            if (api.find(ref).isPresent()) {
                there.add(ref);
            }
        }
        return there;
    }

    private static Command run(String component, long seq, String... names) {
        List<JsonNode> objects =
                Arrays.stream(names).<JsonNode>map(CrashPointTest::object).toList();
        return Command.builder(ComponentKey.parse(component), new Stamp(7, seq), seq, Command.Action.Run)
                .replicas(1)
                .objects(objects)
                .build();
    }

    private static Command stop(String component, long seq) {
        return Command.builder(ComponentKey.parse(component), new Stamp(7, seq), seq, Command.Action.Stop)
                .build();
    }

    /** Returns a ConfigMap, or a Deployment if the name starts with a capital letter. */
    private static ObjectNode object(String name) {
        boolean works = Character.isUpperCase(name.charAt(0));
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", works ? "apps/v1" : "v1").put("kind", works ? "Deployment" : "ConfigMap");
        object.putObject("metadata").put("name", name).put("namespace", "shop");
        return object;
    }
}
