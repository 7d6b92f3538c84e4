package io.qonnect.client.changes.dryrun;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.client.analysis.whatif.ConsumptionEstimator;
import io.qonnect.client.analysis.whatif.SettledFederation;
import io.qonnect.client.analysis.whatif.SpreadFederation;
import io.qonnect.client.changes.dryrun.DryRunResult.Place;
import io.qonnect.client.status.explain.AppExplanation;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.record.Json;
import io.qonnect.qos.explain.RejectionKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the dry run and the explanation of versions with spread components. */
class SpreadDryRunTest {
    private static final String ALL_SITES = "tier: edge, spread: {clusters: All}";
    private static final String WAVES = "rollout: {waves: [1, \"25%\"], soak: 1h}";

    private final SettledFederation federation = SpreadFederation.zones();

    private void run(String componentFields, String fields) {
        SpreadFederation.publish(federation, componentFields, fields).settle();
    }

    private static Wish version(String componentFields, String fields) {
        return Objects.requireNonNull(SpreadFederation.publish(new SettledFederation(), componentFields, fields)
                .state()
                .situation()
                .wishes()
                .get(SpreadFederation.SHOP));
    }

    private DryRunResult dryRun(String componentFields, String fields) {
        DryRunResult result = new ServerDryRun(federation.state())
                .run(version(componentFields, fields), List.of())
                .outlook();
        return result;
    }

    @Test
    void theFirstSiblingsOfAFederationGetTheirClusters() {
        run("tier: fog", "");

        DryRunResult result = dryRun("spread: {clusters: 4, across: zone}", "");

        assertThat(result.places())
                .extracting(Place::slot, Place::now, Place::then)
                .containsExactly(
                        tuple("1", "a1", "a1"), tuple("2", null, "b1"), tuple("3", null, "c1"), tuple("4", null, null));
        AppExplanation.ComponentExplanation web =
                result.explanation().components().get(0);
        assertThat(web.why()).containsExactly("web has 3 of 4 clusters, across zone: a1, b1, c1.");
        assertThat(web.slots())
                .extracting(AppExplanation.SlotExplanation::cluster)
                .containsExactly("a1", "b1", "c1", null);
        assertThat(web.slots().get(1).why().get(0))
                .as("a2 is closed by its zone")
                .startsWith("web -> b1")
                .doesNotContain("a2");
        assertThat(web.slots().get(3).why()).isNotEmpty();
    }

    @Test
    void allSlotsMoveThoughOneAtATime() {
        SpreadFederation.withSites(federation, 2);
        run("tier: fog, spread: {clusters: 2}", "");

        assertThat(dryRun("tier: edge, spread: {clusters: 2}", "").places())
                .extracting(Place::then)
                .containsExactlyInAnyOrder("shop-0", "shop-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"spread: {clusters: 1}", "tier: fog"})
    void aSurplusCopyEndsAndTheBestStays(String fewer) {
        run("spread: {clusters: 2}", "");

        assertThat(dryRun(fewer, "").places())
                .extracting(Place::now, Place::then)
                .containsExactly(tuple("a1", "a1"), tuple("a2", null));
    }

    @Test
    void aNewVersionGoesInWaves() {
        SpreadFederation.withSites(federation, 50);
        run(ALL_SITES, WAVES);

        DryRunResult result = dryRun(ALL_SITES + ", replicas: 2", WAVES);

        assertThat(result.waves())
                .extracting(WavePlan::component, WavePlan::copies)
                .containsExactly(tuple("web", List.of(1, 12, 37)));
        ConsumptionEstimator.Comparison perHour = ConsumptionEstimator.compare(
                federation.state(),
                version(ALL_SITES + ", replicas: 2", WAVES),
                result.places(),
                SettledFederation.NOW);
        assertThat(perHour.before().money().get("EUR")).isCloseTo(5, Offset.offset(1e-6));
        assertThat(perHour.after().money().get("EUR")).isCloseTo(10, Offset.offset(1e-6));
    }

    @Test
    void aFirstVersionHasNoWavesAndItsExceptionsAreGrouped() {
        SpreadFederation.withSites(federation, 9).register("shop-3", old -> old.withCordoned(true));

        DryRunResult result = dryRun(ALL_SITES, WAVES);

        assertThat(result.waves()).isEmpty();
        assertThat(Objects.requireNonNull(result.places().get(0).sites()).exceptions())
                .extracting(
                        SiteChanges.Group::kind,
                        group -> group.clusters().size(),
                        group -> group.clusters().get(0))
                .containsExactly(
                        tuple(SiteChanges.Kind.Starts, 8, "shop-0"), tuple(SiteChanges.Kind.Waits, 1, "shop-3"));
        AppExplanation.ComponentExplanation web =
                result.explanation().components().get(0);
        assertThat(web.sites()).isEqualTo(8);
        assertThat(Objects.requireNonNull(web.scores()).reasons())
                .isEqualTo(Map.of(RejectionKind.CORDONED.code(), 1, RejectionKind.TIER_MISMATCH.code(), 5));
    }

    @Test
    void aComponentThatBecomesSitesLeavesItsCluster() {
        SpreadFederation.withSites(federation, 2);
        run("tier: fog", "");

        List<Place> places = dryRun(ALL_SITES, "").places();

        assertThat(places).hasSize(2).first().isEqualTo(new Place("web", "a1", null, null, null));
        assertThat(places.get(1).sites()).extracting(SiteChanges::after).isEqualTo(2);
    }

    @Test
    void hooksAreTakenToSucceed() {
        SpreadFederation.withSites(federation, 1);
        run("tier: fog", "");
        Wish moved = version("tier: edge", "hooks: Ordered");
        ApplicationSpec spec = moved.wanted().orElseThrow();
        ComponentSpec web = spec.components().get(0);
        ObjectNode hook =
                Json.mapper().createObjectNode().put("apiVersion", "batch/v1").put("kind", "Job");
        hook.putObject("metadata")
                .put("name", "migrate")
                .putObject("annotations")
                .put("helm.sh/hook", "pre-upgrade,post-upgrade");
        Wish withHook = moved.withSpec(spec.withComponents(List.of(web.withManifests(
                Stream.concat(web.manifests().stream(), Stream.of(hook)).toList()))));
        assertThat(new ServerDryRun(federation.state())
                        .run(withHook, List.of())
                        .outlook()
                        .places())
                .extracting(Place::then)
                .containsExactly("shop-0");
    }
}
