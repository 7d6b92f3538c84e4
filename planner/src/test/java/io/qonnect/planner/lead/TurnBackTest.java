package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.decision.Binding;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A Draining copy that serves again is known to every rule of the same decision. */
class TurnBackTest {
    private final LeadFixture stage = new LeadFixture();

    @Test
    void bindsConsumersToTheCopyThatServesAgain() {
        Stream.of("a", "b", "c", "d", "e").forEach(stage::cluster);
        stage.wish(ShopWishes.wish(ShopWishes.two(), 1));
        stage.sheet("front c=0.9", "back a=0.9");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.two(), 2));
        stage.sheet("front c=0.9", "back b=0.9");
        stage.lasts("back", "b");
        stage.says("front", "c", CopyCondition.Available);
        assertThat(stage.states()).containsExactly("back@a:Draining", "back@b:Serving", "front@c:Serving");

        stage.silence("a", "b");
        assertThat(stage.states()).containsExactly("back@a:Draining", "back@b:Stranded", "front@c:Serving");
        stage.endTerm();
        stage.heal("a");
        stage.heal("b");
        stage.wish(ShopWishes.wish(ShopWishes.two(), 3));
        stage.sheet("front d=0.9 c=0.5", "back b=0.9 a=0.5");

        LeadFixture next = new LeadFixture(stage);
        next.pass(Duration.ofSeconds(1));

        assertThat(next.log)
                .filteredOn(decision -> decision.generation() == 3)
                .first()
                .satisfies(decision -> {
                    assertThat(Objects.requireNonNull(decision.copy("back", "a"))
                                    .state())
                            .isEqualTo(CopyState.Serving);
                    assertThat(Objects.requireNonNull(decision.copy("front", "d"))
                                    .bindings())
                            .extracting(Binding::cluster)
                            .containsExactly("a");
                });
    }

    @Test
    void letsTheWorkingCopyServeWhenTheNextChoiceIsADrainingOneThatFails() {
        Stream.of("a", "b", "c").forEach(stage::cluster);
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
        stage.sheet("front b=0.9");
        stage.settle();
        stage.wish(ShopWishes.wish(ShopWishes.one(), 2));
        stage.sheet("front a=0.9");
        stage.says("front", "b", CopyCondition.Progressing);
        stage.says("front", "a", CopyCondition.Available);
        stage.wish(ShopWishes.wish(ShopWishes.one(), 3));
        stage.sheet("front c=0.9 a=0.7 b=0.2");
        stage.says("front", "a", CopyCondition.Progressing);
        stage.says("front", "c", CopyCondition.Available);
        stage.says("front", "b", CopyCondition.Available);
        assertThat(stage.states()).containsExactly("front@a:Draining", "front@b:Draining", "front@c:Serving");

        stage.says("front", "c", CopyCondition.Failed);

        assertThat(stage.states()).contains("front@b:Serving", "front@c:Retired");
    }
}
