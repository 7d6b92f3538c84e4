package io.qonnect.planner.connectivity;

import static io.qonnect.planner.connectivity.LinkFixture.addresses;
import static io.qonnect.planner.connectivity.LinkFixture.names;
import static io.qonnect.planner.connectivity.LinkFixture.pod;
import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.RunnerUp;
import io.qonnect.kb.link.ServiceEndpoints;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans the links of a Service whose pods run in several slots. The caller is in {@code a}. */
class SpreadLinksTest {
    private static final String CALLER = "productpage@a:Serving";
    private static final String[] REMOTE = {CALLER, "reviews@b:Serving", "reviews#2@c:Serving"};
    private static final String[] LOCAL = {CALLER, "reviews@b:Serving", "reviews#2@a:Serving"};
    private final LinkFixture fixture = new LinkFixture();

    @BeforeEach
    void allClustersHaveAReadyPodAndBIsNearer() {
        fixture.flat(ConnectivityDriverType.SERVICE);
        fixture.cluster("d", ConnectivityDriverType.SERVICE, "flat", null, null);
        List.of("a", "b", "c", "d")
                .forEach(cluster -> fixture.reports(
                        cluster, "reviews", pod("10." + (cluster.charAt(0) - 'a' + 1) + ".0.5", "192.0.2.1")));
        fixture.millis.putAll(Map.of("b", 10.0, "c", 40.0, "d", 80.0));
    }

    /** Returns the cluster that gets the calls to reviews, followed by its runner-up. */
    private static List<String> targets(Links links) {
        return Stream.concat(
                        links.routes().stream()
                                .filter(route -> route.service().equals("reviews"))
                                .map(ServiceRoute::cluster),
                        links.runnersUp().stream().flatMap(runnerUp -> runnerUp.clusters().stream()))
                .toList();
    }

    private void reviewsRunAtAllSites() {
        fixture.wish(
                Bookinfo.component("productpage", Tier.cloud),
                Bookinfo.component("reviews", Tier.edge).withSpread(Spread.all(List.of())));
    }

    @Test
    void callsTheNearestCopyAndNamesTheNextAsRunnerUp() {
        Links links = fixture.links("a", CALLER, "reviews@d:Serving", "reviews#2@c:Serving", "reviews#3@b:Serving");

        assertThat(targets(links)).containsExactly("b", "c");
        assertThat(addresses(links)).containsExactly("10.2.0.5:9080");
        RunnerUp runnerUp = links.runnersUp().get(0);
        assertThat(runnerUp.insteadOf()).isEqualTo("b");
        assertThat(runnerUp.probeSeconds()).isOne();
        assertThat(runnerUp.objects()).singleElement().satisfies(slice -> {
            assertThat(slice.at("/endpoints/0/addresses/0").asText()).isEqualTo("10.3.0.5");
            assertThat(runnerUp.replaces())
                    .as("one write replaces the endpoints")
                    .containsExactly(RunnerUp.idOf(slice));
        });
    }

    @Test
    void leavesLocalCallsToKubernetesWhileAnotherSlotFailsOver() {
        Links steady = fixture.links("a", LOCAL);
        Links failingOver =
                fixture.links("a", CALLER, "reviews@b:Stranded", "reviews@c:Preparing", "reviews#2@a:Serving");

        assertThat(targets(steady)).containsExactly("a", "b");
        assertThat(names(steady)).containsExactly("Service/reviews-qonnect");
        assertThat(failingOver.objects()).isEqualTo(steady.objects());
    }

    @Test
    void fallsBackToARemoteCopyWhileNoLocalPodIsReady() {
        fixture.reports("a", "reviews", ServiceEndpoints.NONE);

        assertThat(targets(fixture.links("a", LOCAL))).containsExactly("b");
        assertThat(addresses(fixture.links("a", LOCAL))).containsExactly("10.2.0.5:9080");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Preparing", "Stranded", "Draining"})
    void prefersAFartherCopyThatServes(String state) {
        assertThat(targets(fixture.links("a", CALLER, "reviews@b:" + state, "reviews#2@c:Serving")))
                .containsExactly("c", "b");
    }

    @Test
    void emptiesNoRouteWhileALostClusterHasEndpoints() {
        fixture.reports("b", "reviews", ServiceEndpoints.NONE);

        assertThat(addresses(fixture.links("a", CALLER, "reviews@b:Serving", "reviews#2@c:Stranded")))
                .containsExactly("10.3.0.5:9080");
    }

    @Test
    void takesAllRoutesFromASurplusCopy() {
        assertThat(targets(fixture.links("a", CALLER, "reviews@a:Serving", "reviews@d:Serving", "reviews#2@c:Serving")))
                .containsExactly("c", "d");
    }

    @Test
    void skipsASlotWithoutAWay() {
        fixture.cluster("b", ConnectivityDriverType.SERVICE, "other", null, null);

        assertThat(targets(fixture.links("a", REMOTE))).containsExactly("c");
    }

    @Test
    void exportsEveryNumberedCopy() {
        assertThat(names(fixture.links("c", REMOTE))).containsExactly("Service/reviews-qonnect");
    }

    @Test
    void treatsCallersOfOtherApplicationsAlike() {
        fixture.guests.add(new CrossAppCaller(AppKey.parse("shop"), "d", "reviews", false));

        Links links = fixture.links("d", REMOTE);

        assertThat(targets(links)).containsExactly("b", "c");
        assertThat(links.runnersUp().get(0).routes()).allMatch(ServiceRoute::foreign);
    }

    @Test
    void keepsTheOtherComponentsOfAServiceAfterASwitch() {
        ComponentSpec reviews = Bookinfo.component("reviews", Tier.fog);
        ComponentSpec canary = reviews.withName("canary")
                .withManifests(reviews.manifests().stream()
                        .filter(object -> object.path("kind").asText().equals("Deployment"))
                        .toList());
        fixture.wish(Bookinfo.component("productpage", Tier.cloud), reviews, canary);

        RunnerUp runnerUp = fixture.links("a", CALLER, "reviews@b:Serving", "reviews#2@c:Serving", "canary@d:Serving")
                .runnersUp()
                .get(0);

        assertThat(runnerUp.routes()).extracting(ServiceRoute::cluster).containsExactly("d", "c");
        assertThat(runnerUp.objects().toString())
                .contains("10.3.0.5", "10.4.0.5")
                .doesNotContain("10.2.0.5");
    }

    @Test
    void givesIstioTheWorkloadEntriesOfTheRunnerUp() {
        fixture.flat(ConnectivityDriverType.ISTIO);

        assertThat(fixture.links("a", REMOTE).runnersUp().get(0).objects().toString())
                .contains("WorkloadEntry", "10.3.0.5");
    }

    @ParameterizedTest
    @EnumSource(names = {"MCS", "ISTIO_MULTICLUSTER"})
    void leavesBalancingToADriverThatFindsEndpoints(ConnectivityDriverType driver) {
        fixture.flat(driver);

        assertThat(fixture.links("a", REMOTE).runnersUp()).isEmpty();
        assertThat(names(fixture.links("b", REMOTE))).endsWith("ServiceExport/reviews");
        assertThat(names(fixture.links("c", REMOTE))).endsWith("ServiceExport/reviews");
    }

    @ParameterizedTest
    @EnumSource(names = "VALUES", mode = EnumSource.Mode.EXCLUDE)
    void neverExportsTheServiceOfASite(ConnectivityDriverType driver) {
        fixture.flat(driver);
        reviewsRunAtAllSites();
        fixture.guests.add(new CrossAppCaller(AppKey.parse("shop"), "a", "reviews", false));
        String[] copies = {CALLER, "productpage#2@b:Serving", "reviews#site@b:Serving", "reviews#site@c:Serving"};

        List.of("a", "b", "c")
                .forEach(cluster -> assertThat(names(fixture.links(cluster, copies)))
                        .as(cluster)
                        .isEmpty());
        assertThat(targets(fixture.links("a", copies))).isEmpty();
        assertThat(targets(fixture.links("b", copies))).containsExactly("b");
    }

    @Test
    void callsTheOldCopyUntilTheSiteServes() {
        reviewsRunAtAllSites();

        assertThat(targets(fixture.links("a", CALLER, "reviews@b:Serving", "reviews#site@a:Preparing")))
                .startsWith("b");
        assertThat(targets(fixture.links("a", CALLER, "reviews@b:Serving", "reviews#site@a:Serving")))
                .startsWith("a");
    }
}
