package io.qonnect.planner.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.placement.Placement;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.lead.LeadFixture;
import io.qonnect.planner.lead.ShopWishes;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OutputReconcilerTest {
    private static final ComponentKey FRONT = LeadFixture.APP.component("front");

    private final LeadFixture lead = new LeadFixture();
    private final OutputReconciler reconciler = new OutputReconciler();
    private int carried;

    @BeforeEach
    void placed() {
        lead.cluster("a");
        lead.cluster("b");
        lead.cluster("c");
        lead.wish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.sheet("front a=0.9 b=0.5");
        reconciler.onWish(ShopWishes.wish(ShopWishes.one(), 1));
    }

    private List<ComponentOutputRecord> next() {
        for (; carried < lead.log.size(); carried++) {
            reconciler.onDecision(lead.log.get(carried), "trace-" + carried);
        }
        return reconciler.next(100);
    }

    private void echo(ComponentOutputRecord outgoing) {
        if (outgoing.cluster() == null) {
            reconciler.onPlacementTail(outgoing.key(), outgoing.value());
        } else {
            reconciler.onCommandTail(outgoing.cluster(), outgoing.key(), outgoing.value());
        }
    }

    private static List<String> texts(List<ComponentOutputRecord> all) {
        return all.stream()
                .map(o -> (o.cluster() == null ? "placements" : o.cluster()) + " "
                        + o.key().component() + " "
                        + (o.value() == null ? "tombstone" : o.stamp().text()))
                .toList();
    }

    @Test
    void sendsCommandAndPlacementOnce() throws UnreadableRecordException {
        List<ComponentOutputRecord> first = next();
        assertThat(texts(first)).containsExactlyInAnyOrder("placements front 5.1", "a front 5.1");
        assertThat(first.get(0).trace()).isEqualTo("trace-1");
        first.forEach(this::echo);
        assertThat(next()).isEmpty();

        ComponentOutputRecord command =
                first.stream().filter(o -> o.cluster() != null).findFirst().orElseThrow();
        Command run = Json.read(Objects.requireNonNull(command.value()), Command.class);
        assertThat(run.action()).isEqualTo(Command.Action.Run);
        assertThat(run.objects()).hasSize(3);
    }

    @Test
    void sendsNothingWhenTopicsAreUpToDate() {
        List<ComponentOutputRecord> sent = next();
        OutputReconciler fresh = new OutputReconciler();
        sent.forEach(o -> {
            if (o.cluster() == null) {
                fresh.onPlacementTail(o.key(), o.value());
            } else {
                fresh.onCommandTail(o.cluster(), o.key(), o.value());
            }
        });
        fresh.onWish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.log.forEach(d -> fresh.onDecision(d, null));
        assertThat(fresh.next(100)).isEmpty();
    }

    @Test
    void replacesStaleAndWrongRecords() {
        List<ComponentOutputRecord> sent = next();
        sent.forEach(this::echo);
        Command stale =
                Command.builder(FRONT, new Stamp(2, 9), 0, Command.Action.Stop).build();
        reconciler.onCommandTail("a", FRONT, Json.bytes(stale));
        assertThat(texts(next())).containsExactly("a front 5.1");

        Command wrong = Command.builder(FRONT, new Stamp(5, 1), 1, Command.Action.Run)
                .replicas(9)
                .build();
        reconciler.onCommandTail("a", FRONT, Json.bytes(wrong));
        assertThat(texts(next())).containsExactly("a front 5.1");
    }

    @Test
    void checksTopicsOnStandby() {
        List<ComponentOutputRecord> sent = next();
        OutputReconciler standby = new OutputReconciler();
        standby.onWish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.log.forEach(d -> standby.onDecision(d, null));
        assertThat(standby.hasDirtyKeys()).isTrue();
        standby.checkDirty(100);
        assertThat(standby.hasDirtyKeys()).isFalse();
        assertThat(standby.hasPendingWork()).isTrue();

        sent.stream().filter(o -> o.cluster() == null).forEach(o -> standby.onPlacementTail(o.key(), o.value()));
        standby.checkDirty(100);
        assertThat(texts(standby.next(100))).containsExactly("a front 5.1");
        assertThat(standby.hasPendingWork()).isFalse();
    }

    @Test
    void findsWrongCommandAfterStandbyCheck() {
        next().forEach(this::echo);
        OutputReconciler standby = new OutputReconciler();
        standby.onWish(ShopWishes.wish(ShopWishes.one(), 1));
        lead.log.forEach(d -> standby.onDecision(d, null));
        Command wrong = Command.builder(FRONT, new Stamp(5, 1), 1, Command.Action.Run)
                .replicas(9)
                .build();
        standby.onCommandTail("a", FRONT, Json.bytes(wrong));
        standby.checkDirty(100);

        assertThat(texts(standby.next(100))).containsExactlyInAnyOrder("placements front 5.1", "a front 5.1");
    }

    @Test
    void rendersOnlyGenerationOfNewestWish() {
        OutputReconciler late = new OutputReconciler();
        lead.log.forEach(d -> late.onDecision(d, null));
        assertThat(texts(late.next(100))).containsExactly("placements front 5.1");
        late.onWish(ShopWishes.wish(ShopWishes.one(), 1));
        assertThat(texts(late.next(100))).containsExactly("a front 5.1");

        OutputReconciler ahead = new OutputReconciler();
        ahead.onWish(ShopWishes.wish(ShopWishes.one(), 2));
        lead.log.forEach(d -> ahead.onDecision(d, null));
        assertThat(texts(ahead.next(100))).containsExactly("placements front 5.1");
    }

    @Test
    void writesTombstonesWhenCopiesAreGone() throws UnreadableRecordException {
        next().forEach(this::echo);
        lead.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        lead.drain();
        List<ComponentOutputRecord> stop = next();
        assertThat(texts(stop)).containsExactlyInAnyOrder("placements front 5.2", "a front 5.2");
        for (ComponentOutputRecord outgoing : stop) {
            byte[] value = Objects.requireNonNull(outgoing.value());
            if (outgoing.cluster() == null) {
                assertThat(Json.read(value, Placement.class).deleted()).isTrue();
            } else {
                assertThat(Json.read(value, Command.class).action()).isEqualTo(Command.Action.Stop);
            }
        }
        stop.forEach(this::echo);

        lead.says("front", "a", CopyCondition.Gone);
        List<ComponentOutputRecord> gone = next();
        assertThat(texts(gone)).containsExactlyInAnyOrder("placements front tombstone", "a front tombstone");
        gone.forEach(this::echo);
        assertThat(next()).isEmpty();
    }

    @Test
    void forgetsDeletedApplication() {
        deleteUntilLastDecision();

        List<ComponentOutputRecord> gone = next();
        assertThat(gone).hasSize(2).extracting(ComponentOutputRecord::trace).containsOnly("trace-" + (carried - 1));
        gone.forEach(this::echo);
        assertThat(reconciler).extracting("subjects").isEqualTo(Map.of());
        assertThat(reconciler).extracting("tombstoneTraces").isEqualTo(Map.of());
    }

    @Test
    void keepsVersionPublishedBeforeLastDecisionIsRead() {
        deleteUntilLastDecision();
        reconciler.onWish(ShopWishes.wish(ShopWishes.one(), 3));
        next().forEach(this::echo);

        lead.wish(ShopWishes.wish(ShopWishes.one(), 3));
        lead.sheet("front a=0.9 b=0.5");
        assertThat(texts(next())).anyMatch(text -> text.startsWith("a front 5."));
    }

    private void deleteUntilLastDecision() {
        next().forEach(this::echo);
        reconciler.onWish(SpecBuilder.deleted(LeadFixture.APP, 2));
        lead.wish(SpecBuilder.deleted(LeadFixture.APP, 2));
        lead.drain();
        next().forEach(this::echo);
        lead.says("front", "a", CopyCondition.Gone);
    }

    @Test
    void resendsFailedRecord() {
        List<ComponentOutputRecord> sent = next();
        reconciler.onSendFailed(sent.get(0));
        assertThat(texts(next())).containsExactly(texts(sent).get(0));
    }

    @Test
    void forgetsSentRecordsAfterReset() {
        List<ComponentOutputRecord> sent = next();
        reconciler.reset();
        assertThat(texts(next())).isEqualTo(texts(sent));
    }

    @Test
    void doesNotResendUnchangedPlacement() {
        next().forEach(this::echo);
        Decision same = lead.decision();
        Decision refresh = same.refreshed(new Stamp(same.epoch(), same.seq() + 1), same.term(), same.at(), same.lead());
        reconciler.onDecision(refresh, null);
        assertThat(reconciler.next(100)).isEmpty();
    }

    @Test
    void resendsCommandsToRecreatedTopic() {
        next().forEach(this::echo);
        assertThat(next()).isEmpty();

        reconciler.onCommandTopic("b");
        assertThat(next()).as("another cluster's").isEmpty();

        reconciler.onCommandTopic("a");
        assertThat(texts(next())).singleElement().asString().startsWith("a front ");
    }

    /**
     * The test measures allocated memory, because time depends on the machine. The bound catches superlinear growth,
     * such as eight times the memory for twice as many components.
     */
    @Test
    void scalesLinearlyWithComponents() {
        allocated(16);
        long few = allocated(64);
        long many = allocated(256);
        assertThat(many).isLessThan(8 * few);
    }

    /** Returns the bytes that a standby replica allocates to check a decision with the given number of components. */
    private static long allocated(int components) {
        SpecBuilder spec = new SpecBuilder().only(Objective.energy);
        String[] sheet = new String[components];
        for (int i = 0; i < components; i++) {
            String name = "c" + i;
            spec.component(Bookinfo.component(name, Tier.edge));
            sheet[i] = name + " a=0.9";
        }
        LeadFixture large = new LeadFixture();
        large.cluster("a");
        large.wish(ShopWishes.wish(spec, 1));
        large.sheet(sheet);
        assertThat(large.decision().choices().size()
                        + large.decision().pending().size())
                .isEqualTo(components);
        OutputReconciler standby = new OutputReconciler();
        large.log.forEach(d -> standby.onDecision(d, null));

        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        standby.checkDirty(Integer.MAX_VALUE);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
