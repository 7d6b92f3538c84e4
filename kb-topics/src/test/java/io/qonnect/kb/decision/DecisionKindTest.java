package io.qonnect.kb.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.record.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DecisionKindTest {
    private static final Stamp STAMP = new Stamp(1, 1);

    private static DecisionBuilder change() {
        return Decision.change(STAMP, "term", "qonnect", Instant.EPOCH, "lead").application(AppKey.parse("shop"));
    }

    private static CopyBuilder copy() {
        return Copy.builder("web", "a", CopyState.Serving, STAMP);
    }

    static Stream<DecisionBuilder> withSpread() {
        Slot second = new Slot("web", "2");
        return Stream.of(
                change().rollout(
                                new Rollout(Rollout.State.Complete, 1L, 1, 0, 0, List.of(), null, Map.of(), List.of())),
                change().copies(List.of(copy().slotId("@a").build())),
                change().copies(List.of(
                        copy().clusterValues(Map.of("name", "a")).build())),
                change().choices(List.of(
                        new ClusterChoice("web", "a", null, 1, List.of(), null, false, null).forSlot(second))),
                change().pending(List.of(PendingComponent.of(second, Map.of(), "no cluster fits"))));
    }

    @ParameterizedTest
    @MethodSource("withSpread")
    void writesKindsThatEarlierReleasesDoNotKnow(DecisionBuilder builder) {
        Decision decision = builder.build();

        assertThat(Json.text(decision)).startsWith("{\"kind\":\"SpreadChange\"");
        assertThat(Json.text(decision.refreshed(STAMP, "term", Instant.EPOCH, "lead")))
                .startsWith("{\"kind\":\"SpreadRefresh\"");
    }

    @Test
    void keepsKindsWithoutSpread() {
        Decision decision = change().copies(List.of(copy().build())).build();

        assertThat(decision.kind()).isEqualTo(Decision.Kind.Change);
        assertThat(decision.refreshed(STAMP, "term", Instant.EPOCH, "lead").kind())
                .isEqualTo(Decision.Kind.Refresh);
    }

    @ParameterizedTest
    @MethodSource("withSpread")
    void keepsUnknownKindUnknown(DecisionBuilder builder) {
        assertThat(builder.kind(Decision.Kind.UNKNOWN).build().kind()).isEqualTo(Decision.Kind.UNKNOWN);
    }
}
