package io.qonnect.agent.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.drift.DriftCorrectionLimiter;
import io.qonnect.agent.drift.ObjectFingerprint;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.observe.ObjectView;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how the agent restores applied objects that somebody else changes or deletes. */
class DriftCorrectorTest {
    private static final ComponentKey WEB = ComponentKey.parse("shop/shop/web");
    private static final ObjectRef CONFIG = new ObjectRef("v1", "ConfigMap", "shop", "web");

    private final InMemoryMemberApi api = new InMemoryMemberApi();
    private final SimulatedThreads threads = new SimulatedThreads();
    private final RecordedReports recorded = new RecordedReports();
    private final List<ComponentReport> reports = recorded.components;
    private final AgentLoop loop = AgentFixture.of(api, threads, recorded);

    @BeforeEach
    void applied() {
        loop.onListed();
        loop.onCommand(command(1, Command.Action.Run));
        see();
        reports.clear();
        api.writes().clear();
    }

    @Test
    void restoresAChangedObjectAndNamesWhoChangedIt() {
        changed("kubectl-edit");
        threads.pass(1_000);

        assertThat(live().at("/data/value").asText()).isEqualTo("1");
        assertThat(api.writes()).containsExactly("apply ConfigMap shop/web");
        assertThat(reports).hasSize(1);
        assertThat(reports.get(0).condition()).isEqualTo(CopyCondition.Available);
        assertThat(reports.get(0).reason()).isEqualTo("DriftCorrected");
        assertThat(reports.get(0).message())
                .isEqualTo("ConfigMap shop/web had been changed (Apply failed with 1 conflict: conflict with"
                        + " \"kubectl-edit\": .data.value); it was put back");
    }

    @Test
    void dropsTheNoteAfterAMinute() {
        changed("kubectl-edit");
        threads.pass(70_000);

        assertThat(reports).hasSize(2);
        assertThat(reports.get(1).reason()).isNull();
        assertThat(threads.idle()).isTrue();
    }

    @Test
    void recreatesADeletedObject() {
        loop.onDeleted(CONFIG, api.deletedByOthers(CONFIG));
        threads.pass(1_000);

        assertThat(live().at("/data/value").asText()).isEqualTo("1");
        assertThat(reports.get(0).message()).isEqualTo("ConfigMap shop/web had been deleted; it was put back");
    }

    /**
     * The agent itself deletes and recreates an object that cannot be updated in place, which must not count as drift.
     */
    @Test
    void ignoresObjectsReplacedByANewerCommand() {
        api.deletedByOthers(CONFIG);

        loop.onCommand(command(2, Command.Action.Run));
        threads.pass(1_000);

        assertThat(api.find(CONFIG)).isPresent();
        assertThat(reports).noneMatch(r -> "DriftCorrected".equals(r.reason()));
    }

    /** An operator may react to each new object at once, while the agent is applying the next one. */
    @Test
    void restoresChangesMadeDuringTheFirstCommand() {
        ObjectRef second = new ObjectRef("v1", "ConfigMap", "shop", "second");
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.putObject("data").put("value", "2");
        api.afterApply = () -> {
            loop.onObserved(second, ObjectFingerprint.of(api.find(second).orElseThrow()));
            loop.onObserved(second, ObjectFingerprint.of(api.changedByOthers(second, "operator", patch)));
        };

        loop.onCommand(command(2, Command.Action.Run, object(second), object(CONFIG)));
        threads.pass(1_000);

        assertThat(api.find(second).orElseThrow().at("/data/value").asText()).isEqualTo("1");
        assertThat(last().reason()).isEqualTo("DriftCorrected");
    }

    @Test
    void ignoresItsOwnChanges() {
        see();
        see();
        threads.pass(600_000);

        assertThat(api.writes()).isEmpty();
        assertThat(reports).isEmpty();
    }

    @Test
    void ignoresRequestedDeletions() {
        loop.onCommand(command(2, Command.Action.Stop));
        loop.onDeleted(CONFIG, Long.MAX_VALUE);
        threads.pass(600_000);

        assertThat(api.find(CONFIG)).isEmpty();
        assertThat(reports).noneMatch(r -> "DriftCorrected".equals(r.reason()));
    }

    /**
     * Some changes cannot be reverted: an enlarged claim, for example, cannot be shrunk. A running component must not
     * count as failed because of such a change.
     */
    @Test
    void reportsWhatCannotBeRestored() {
        api.refuse(new ApiFailure(422, "Invalid", "field can not be less than status.capacity"));
        changed("kubectl-edit");
        threads.pass(3_600_000);

        assertThat(reports).hasSize(1);
        assertThat(reports.get(0).condition()).isEqualTo(CopyCondition.Available);
        assertThat(reports.get(0).reason()).isEqualTo("NotPutBack");
        assertThat(reports.get(0).message())
                .isEqualTo("ConfigMap shop/web had been changed (Apply failed with 1 conflict: conflict with"
                        + " \"kubectl-edit\": .data.value) and cannot be put back: field can not be less than"
                        + " status.capacity");

        api.refuse(null);
        threads.pass(300_000);

        assertThat(live().at("/data/value").asText()).isEqualTo("1");
        assertThat(reports.get(1).reason()).isEqualTo("DriftCorrected");
        assertThat(reports.getLast().reason()).isNull();
        assertThat(threads.idle()).isTrue();
    }

    /** The server may refuse an object because of a policy that is newer than the object. */
    @Test
    void keepsObjectsThatTheServerNowRefuses() {
        ObjectNode label = Json.mapper().createObjectNode();
        label.withObject("/metadata/labels").put("theirs", "yes");
        api.changedByOthers(CONFIG, "somebody", label);
        api.refuse(new ApiFailure(403, "Forbidden", "the policy denied the request"));
        AgentLoop next = AgentFixture.of(api, threads, recorded);
        next.remember(api.inventories());
        next.onListed();

        next.onCommand(command(1, Command.Action.Run));
        threads.pass(60_000);

        assertThat(reports).isNotEmpty().allMatch(r -> r.condition() != CopyCondition.Failed);
        ComponentReport last = reports.getLast();
        assertThat(last.condition()).isEqualTo(CopyCondition.Available);
        assertThat(last.message())
                .isEqualTo("ConfigMap shop/web stays as it is and cannot be made as the command says: the policy denied"
                        + " the request");
    }

    /** The component is applied and its pods run, so an unavailable webhook does not affect it. */
    @Test
    void staysAvailableWhileEveryWriteFails() {
        ObjectNode label = Json.mapper().createObjectNode();
        label.withObject("/metadata/labels").put("theirs", "yes");
        api.changedByOthers(CONFIG, "somebody", label);
        api.refuse(new ApiFailure(500, "InternalError", "failed calling webhook"));
        AgentLoop next = AgentFixture.of(api, threads, recorded);
        next.remember(api.inventories());
        next.onListed();

        next.onCommand(command(1, Command.Action.Run));
        threads.pass(3_600_000);

        assertThat(reports).isNotEmpty().allMatch(r -> r.condition() == CopyCondition.Available);
        assertThat(last().message()).endsWith("failed calling webhook");

        api.refuse(null);
        threads.pass(300_000);
        assertThat(last().reason()).isNull();
    }

    /**
     * The administrators of a cluster may, for example, uninstall the monitoring stack. That is no reason to start the
     * component elsewhere.
     */
    @Test
    void staysAvailableWhenAKindIsUninstalled() {
        ObjectRef monitor = new ObjectRef("monitoring.coreos.com/v1", "ServiceMonitor", "shop", "web");
        loop.onCommand(command(2, Command.Action.Run, object(CONFIG), object(monitor)));
        loop.watched()
                .object(new ObjectView(
                        monitor,
                        OwnershipLabeler.owner(WEB),
                        new Stamp(7, 2).text(),
                        false,
                        ObjectView.Health.Current,
                        null,
                        null,
                        null,
                        false,
                        null));
        loop.onChanged(OwnershipLabeler.owner(WEB));
        threads.pass(1_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Available);

        api.removed.add("ServiceMonitor");
        loop.watched().objectGone(monitor);
        loop.onDeleted(monitor, api.deletedByOthers(monitor));
        threads.pass(600_000);
        assertThat(last().condition()).isEqualTo(CopyCondition.Available);
        assertThat(last().reason()).isEqualTo("NotPutBack");
        assertThat(last().message())
                .isEqualTo("ServiceMonitor shop/web cannot be put back: the cluster does not serve ServiceMonitor");

        AgentLoop next = AgentFixture.of(api, threads, recorded);
        next.remember(api.inventories());
        next.onListed();
        next.onCommand(command(2, Command.Action.Run, object(CONFIG), object(monitor)));
        assertThat(last().condition()).isEqualTo(CopyCondition.Available);
        assertThat(reports).extracting(ComponentReport::condition).doesNotContain(CopyCondition.Failed);

        api.removed.clear();
        threads.pass(300_000);
        assertThat(api.find(monitor)).isPresent();
    }

    @Test
    void restoresContestedObjectsLessAndLessOften() {
        int putBacks = 0;
        for (int second = 0; second < 3_600; second++) {
            if (live().at("/data/value").asText().equals("1")) {
                putBacks++;
                changed("other-operator");
            }
            threads.pass(1_000);
        }

        // expect five immediate restores, then restores after 10, 20, 40, 80 and 160 s, then one every 5 min; each
        // delay counts from shortly after the change was seen
        assertThat(putBacks)
                .isBetween(
                        DriftCorrectionLimiter.MAX_CONSECUTIVE_CORRECTIONS + 5 + 8,
                        DriftCorrectionLimiter.MAX_CONSECUTIVE_CORRECTIONS + 5 + 13);
        ComponentReport last = reports.getLast();
        assertThat(last.reason()).isEqualTo("Contested");
        assertThat(last.message()).contains("other-operator", "less and less often");
        assertThat(last.condition()).isEqualTo(CopyCondition.Available);
    }

    @Test
    void endsAContestOnceTheChangesStop() {
        for (int i = 0; i < 8; i++) {
            changed("other-operator");
            threads.pass(100_000);
        }
        assertThat(reports.getLast().reason()).isEqualTo("Contested");

        threads.pass(1_000_000);

        assertThat(live().at("/data/value").asText()).isEqualTo("1");
        assertThat(reports.getLast().reason()).isNull();
        assertThat(threads.idle()).isTrue();
    }

    @Test
    void restoresChangesMadeWhileTheAgentWasDown() {
        theirs("kubectl-edit");
        List<ComponentReport> before = List.copyOf(reports);
        AgentLoop next = AgentFixture.of(api, threads, recorded);
        next.remember(api.inventories());
        next.onListed();

        next.onCommand(command(1, Command.Action.Run));

        assertThat(live().at("/data/value").asText()).isEqualTo("1");
        assertThat(reports.subList(before.size(), reports.size())).anyMatch(r -> "DriftCorrected".equals(r.reason()));
    }

    /** Simulates a change of the object by somebody else, and delivers the watch event. */
    private void changed(String who) {
        loop.onObserved(CONFIG, ObjectFingerprint.of(theirs(who)));
    }

    private JsonNode theirs(String who) {
        ObjectNode patch = Json.mapper().createObjectNode();
        patch.putObject("data").put("value", "2");
        return api.changedByOthers(CONFIG, who, patch);
    }

    /** Delivers a watch event with the current state of the object. */
    private void see() {
        loop.onObserved(CONFIG, ObjectFingerprint.of(live()));
    }

    private JsonNode live() {
        return api.find(CONFIG).orElseThrow();
    }

    private ComponentReport last() {
        return reports.getLast();
    }

    private static Command command(long seq, Command.Action action) {
        return action == Command.Action.Run
                ? command(seq, action, object(CONFIG))
                : command(seq, action, new JsonNode[0]);
    }

    private static Command command(long seq, Command.Action action, JsonNode... objects) {
        return Command.builder(WEB, new Stamp(7, seq), 1, action)
                .replicas(1)
                .objects(List.of(objects))
                .build();
    }

    private static JsonNode object(ObjectRef ref) {
        ObjectNode object = Json.mapper().createObjectNode();
        object.put("apiVersion", ref.apiVersion()).put("kind", ref.kind());
        object.putObject("metadata").put("name", ref.name()).put("namespace", ref.namespace());
        object.putObject("data").put("value", "1");
        return object;
    }
}
