package io.qonnect.planner.lead;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.InterruptedRollout;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.decision.Rollout;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the first decisions after a restore that has stored a baseline as generation 0, for the wish of generation 2. */
class RestoredRolloutTest {
    private static final String SITES =
            "spread: {clusters: All}, placement: {clusterAffinity: {labelSelector: {matchLabels: {kind: shop}}}}";
    private static final String SHEET = "till s1=0.9 s2=0.8 s3=0.7 s4=0.6";

    private final SpreadLead fleet = new SpreadLead();

    @BeforeEach
    void join() {
        IntStream.rangeClosed(1, 4).forEach(site -> fleet.join("s" + site, "kind=shop"));
    }

    private void restore(String fields, String onFailure, InterruptedRollout.State state, int wave, String... updated) {
        String rollout = "rollout: {waves: [1, 2], soak: 20s, onFailure: " + onFailure + "}";
        ApplicationSpec good = SpreadLead.spec(rollout, List.of(SpreadLead.component("till", fields, "till:1")));
        fleet.shop.publish(good, SHEET);
        fleet.lead().settle();
        fleet.restore();
        fleet.lead()
                .give(new LeadInput.BaselineRead(
                        LeadFixture.APP,
                        new Application(LeadFixture.APP, good)
                                .wish(0)
                                .withInterrupted(new InterruptedRollout(
                                        state, wave, "It fails.", Map.of("till", List.of(updated))))));
        fleet.publish(rollout, List.of(SpreadLead.component("till", fields, "till:2")), SHEET);
    }

    /** Returns each cluster with each generation that any decision has given it. */
    private List<String> versions() {
        return fleet.lead().log.stream()
                .flatMap(decision -> decision.copies().stream())
                .map(copy -> copy.cluster() + "=" + copy.generation())
                .distinct()
                .sorted()
                .toList();
    }

    private Rollout rollout() {
        return Objects.requireNonNull(fleet.lead().decision().rollout());
    }

    private void soak() {
        fleet.allAvailable();
        fleet.lead().pass(SpreadLead.SOAK.plusSeconds(1));
    }

    @Test
    void rolledBackVersionReachesNoSiteUntilAResume() {
        restore(SITES, "Rollback", InterruptedRollout.State.RolledBack, 1);
        soak();
        assertThat(versions()).containsExactly("s1=0", "s2=0", "s3=0", "s4=0");
        assertThat(rollout().state()).isEqualTo(Rollout.State.RolledBack);
        assertThat(rollout().message()).isEqualTo("It fails.");
        assertThat(fleet.shop.command("till", "s1").objects().toString()).contains("till:1");

        fleet.lead()
                .give(new LeadInput.ResumeRequested(
                        LeadFixture.APP, fleet.lead().decision().stamp(), null));
        fleet.lead().drain();
        assertThat(fleet.clustersAt("till", 2)).hasSize(1);
    }

    @Test
    void haltedVersionStaysWhereItIs() {
        restore(SITES, "Pause", InterruptedRollout.State.Halted, 1, "s3");
        soak();
        assertThat(versions()).containsExactly("s1=0", "s2=0", "s3=2", "s4=0");
        assertThat(rollout().state()).isEqualTo(Rollout.State.Halted);
    }

    @Test
    void secondWaveSoaksAgainAndGoesOn() {
        restore(SITES, "Rollback", InterruptedRollout.State.Progressing, 2, "s2", "s4");
        fleet.allAvailable();
        assertThat(versions()).containsExactly("s1=0", "s2=2", "s3=0", "s4=2");

        soak();
        soak();
        assertThat(rollout().state()).isEqualTo(Rollout.State.Complete);
        assertThat(Objects.requireNonNull(fleet.lead().baseline()).generation()).isEqualTo(2);
    }

    @Test
    void numberedCopiesKeepTheirVersions() {
        restore("spread: {clusters: 3}", "Pause", InterruptedRollout.State.Halted, 1, "s2");
        soak();
        assertThat(versions()).containsExactly("s1=0", "s2=2", "s3=0");
    }

    @Test
    void beginsWithTheFirstWaveIfNoCopyHasTheVersion() {
        restore(SITES, "Rollback", InterruptedRollout.State.Progressing, 3);
        fleet.allAvailable();
        assertThat(fleet.clustersAt("till", 2)).hasSize(1);
    }

    @Test
    void deletedApplicationComesBackWithItsBaseline() {
        String rollout = "rollout: {waves: [1], soak: 20s}";
        ApplicationSpec good = SpreadLead.spec(rollout, List.of(SpreadLead.component("till", SITES, "till:1")));
        fleet.shop.publish(good, SHEET);
        fleet.lead().settle();
        fleet.shop.publish(Wish.builder(LeadFixture.APP, 2, ApplicationSpecHasher.DELETED)
                .deleted(true)
                .build());
        fleet.lead().drain();
        fleet.lead().settle();
        assertThat(fleet.lead().baseline()).isNull();

        fleet.lead()
                .give(new LeadInput.BaselineRead(
                        LeadFixture.APP,
                        new Application(LeadFixture.APP, good)
                                .wish(2)
                                .withInterrupted(new InterruptedRollout(
                                        InterruptedRollout.State.RolledBack, 1, "It fails.", Map.of()))));
        fleet.lead().pass(Duration.ofSeconds(1));
        fleet.publish(rollout, List.of(SpreadLead.component("till", SITES, "till:2")), SHEET);
        soak();

        assertThat(fleet.clustersAt("till", 2)).hasSize(4);
        assertThat(fleet.shop.command("till", "s1").objects().toString()).contains("till:1");
        assertThat(rollout().state()).isEqualTo(Rollout.State.RolledBack);
    }
}
