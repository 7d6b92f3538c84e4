package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.report.CopyCondition;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The definition of a kind may be installed on a cluster long after an application that needs it was published. */
class MissingKindTest {
    private static final String WIDGET = "Widget of example.org/v1";
    private static final String GADGET = "Gadget of example.org/v1";

    private LeadFixture stage = new LeadFixture();

    @BeforeEach
    void fiveClusters() {
        for (String cluster : new String[] {"a", "b", "c", "d", "e"}) {
            stage.cluster(cluster);
            stage.lacks(cluster);
        }
        stage.wish(ShopWishes.wish(ShopWishes.one(), 1));
    }

    @Test
    void findsClusterThatServesKind() {
        stage.sheet("front a=0.9 b=0.8 c=0.7 d=0.6 e=0.5");
        for (String cluster : new String[] {"a", "b", "c", "d"}) {
            lacks(cluster, WIDGET);
        }

        assertThat(stage.states()).contains("front@d:Retired", "front@e:Preparing");
    }

    @Test
    void startsWhereMissingKindWasInstalled() {
        failsEverywhere();
        assertThat(stage.the("front", "a").reason())
                .isEqualTo("KindNotServed in a: the cluster does not serve " + WIDGET);
        int decisions = stage.log.size();
        stage.pass(Duration.ofMinutes(5));
        assertThat(stage.log).hasSize(decisions);

        stage.lacks("a");
        stage.pass(Duration.ofSeconds(1));

        assertThat(stage.states()).containsExactly("front@a:Preparing", "front@b:Retired", "front@c:Retired");
        stage.lasts("front", "a");
        assertThat(stage.states()).contains("front@a:Serving");
        assertThat(stage.decision().pending()).isEmpty();
    }

    @Test
    void remembersMissingKindUnderNextLeader() {
        failsEverywhere();
        stage = new LeadFixture(stage);
        int decisions = stage.log.size();
        stage.pass(Duration.ofMinutes(1));
        assertThat(stage.log).hasSize(decisions);

        stage.lacks("b", GADGET);
        stage.pass(Duration.ofSeconds(1));
        assertThat(stage.states()).contains("front@b:Preparing");
    }

    /** An agent that has just started knows of no missing kind until one is requested. */
    @Test
    void limitsRetriesWhenAgentForgetsMissingKind() {
        failsEverywhere();
        stage.lacks("a");
        stage.pass(Duration.ofSeconds(1));
        stage.says("front", "a", CopyCondition.Failed, "KindNotServed", "the cluster does not serve " + WIDGET);
        int decisions = stage.log.size();
        stage.pass(Duration.ofSeconds(20));

        assertThat(stage.log).hasSize(decisions);
    }

    @Test
    void movesServingCopyOnlyOnceKindIsServed() {
        stage.sheet("front a=0.9 b=0.5");
        lacks("a", WIDGET);
        stage.lasts("front", "b");
        stage.says("front", "a", CopyCondition.Gone);
        int decisions = stage.log.size();
        stage.pass(Duration.ofMinutes(5));
        assertThat(stage.log).hasSize(decisions);

        stage.lacks("a");
        stage.pass(Duration.ofSeconds(1));
        assertThat(stage.states()).containsExactly("front@a:Preparing", "front@b:Serving");
    }

    private void failsEverywhere() {
        stage.sheet("front a=0.9 b=0.8 c=0.7");
        for (String cluster : new String[] {"a", "b", "c"}) {
            lacks(cluster, WIDGET);
        }
        assertThat(stage.states()).containsExactly("front@a:Retired", "front@b:Retired", "front@c:Preparing");
    }

    private void lacks(String cluster, String kind) {
        stage.lacks(cluster, kind);
        stage.says("front", cluster, CopyCondition.Failed, "KindNotServed", "the cluster does not serve " + kind);
    }
}
