package io.qonnect.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.qonnect.client.status.component.Activity;
import io.qonnect.client.status.component.AppState;
import io.qonnect.client.status.component.ComponentStatus;
import io.qonnect.client.status.component.Health;
import io.qonnect.client.status.component.SlotStatus;
import io.qonnect.client.status.component.SpreadStatus;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.status.SlotState;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MoveTimelineBuilderTest {
    private static final Instant NIGHT = Instant.parse("2026-05-04T02:14:00Z");
    private static final AppKey SHOP = AppKey.parse("shop");

    @Test
    void groupsMovesByCauseAndLostClusterAndTime() {
        List<MoveTimelineBuilder.MoveGroup> groups = MoveTimelineBuilder.groups(Stream.of(
                move(0, "edge-3", "fog-1", "ClusterLost", 9),
                move(1, "edge-4", "fog-1", "ClusterLost", 9),
                move(2, "fog-1", "fog-2", "BetterOffer", 5),
                move(3, "edge-3", "fog-2", "ClusterLost", 14),
                move(4, "edge-3", "fog-2", "ClusterLost", null),
                move(60, "fog-2", "fog-1", "BetterOffer", 5),
                move(3_600, "fog-2", "fog-1", "BetterOffer", null)));

        assertThat(groups)
                .extracting(
                        MoveTimelineBuilder.MoveGroup::cause,
                        MoveTimelineBuilder.MoveGroup::cluster,
                        MoveTimelineBuilder.MoveGroup::count,
                        MoveTimelineBuilder.MoveGroup::served,
                        MoveTimelineBuilder.MoveGroup::longestSeconds)
                .containsExactly(
                        tuple("BetterOffer", null, 1, 0, null),
                        tuple("BetterOffer", null, 2, 2, 5.0),
                        tuple("ClusterLost", "edge-4", 1, 1, 9.0),
                        tuple("ClusterLost", "edge-3", 3, 2, 14.0));
    }

    @Test
    void overlapsStaysInAPlannedMoveButNotAfterALoss() {
        MoveTimelineBuilder.Lane lane =
                lane(move(10, "a", "b", "BetterOffer", 5), move(100, "b", "c", "ClusterLost", 5));

        assertThat(lane.stays())
                .extracting(
                        MoveTimelineBuilder.Stay::cluster,
                        MoveTimelineBuilder.Stay::from,
                        MoveTimelineBuilder.Stay::until)
                .containsExactly(tuple("a", null, at(15)), tuple("b", at(10), at(100)), tuple("c", at(100), null));
    }

    @Test
    void keepsTheStayOfACopyWhoseSuccessorWasGivenUp() {
        MoveTimelineBuilder.Lane lane =
                lane(move(10, "a", "b", "BetterOffer", null), move(300, "b", "a", "Deadline", 0));

        assertThat(lane.stays())
                .extracting(MoveTimelineBuilder.Stay::cluster, MoveTimelineBuilder.Stay::until)
                .containsExactly(tuple("a", at(300)), tuple("b", at(300)), tuple("a", null));
    }

    private static MoveTimelineBuilder.Lane lane(MoveTimelineBuilder.Move... moves) {
        return MoveTimelineBuilder.lanes(
                        new ComponentStatus(
                                SHOP,
                                "web",
                                AppState.Serving,
                                "c",
                                1,
                                List.of(),
                                null,
                                Health.UP,
                                Activity.None,
                                null,
                                List.of(),
                                null,
                                List.of(),
                                null),
                        List.of(moves))
                .get(0);
    }

    private static MoveTimelineBuilder.Move move(
            int second, String from, String to, String cause, @Nullable Integer took) {
        return new MoveTimelineBuilder.Move(
                SHOP,
                "web",
                at(second),
                from,
                to,
                cause,
                "",
                took == null ? null : at(second + took),
                null,
                null,
                false);
    }

    private static Instant at(int second) {
        return NIGHT.plusSeconds(second);
    }

    @Test
    void givesEachSlotTheMovesThatLedToItsCluster() {
        SpreadStatus spread =
                new SpreadStatus(false, null, 2, 2, 0, 0, 0, 0, 0, List.of(), List.of("a", "c"), "2 of 2");
        List<SlotStatus> slots = List.of(
                new SlotStatus("2", SlotState.Serving, "c", 1L, 1L, "1/1", null, null, null, null),
                new SlotStatus("1", SlotState.Serving, "a", 1L, 1L, "1/1", null, null, null, null));
        ComponentStatus web = new ComponentStatus(
                SHOP,
                "web",
                AppState.Serving,
                "a",
                1,
                List.of(),
                null,
                Health.UP,
                Activity.None,
                null,
                List.of("a", "c"),
                spread,
                slots,
                null);

        assertThat(MoveTimelineBuilder.lanes(
                        web, List.of(move(10, "a", "c", "BetterOffer", 5), move(60, "b", "a", "BetterOffer", 5))))
                .extracting(
                        MoveTimelineBuilder.Lane::slot,
                        lane -> lane.stays().stream()
                                .map(MoveTimelineBuilder.Stay::cluster)
                                .toList())
                .containsExactly(tuple("1", List.of("b", "a")), tuple("2", List.of("a", "c")));
    }
}
