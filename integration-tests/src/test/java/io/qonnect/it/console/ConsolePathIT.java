package io.qonnect.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.SunAndWind;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.decision.MoveCause;
import io.qonnect.kb.history.HistoryRecord;
import io.qonnect.kb.topic.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The path of a component and the map, against a gateway with a week of recorded values. */
@Tag("slow")
class ConsolePathIT {
    private static final String MARKUP = "<img src=x id=injected>";

    private final Browser browser = new Browser();

    @BeforeEach
    void logIn() {
        browser.driver().executeCdpCommand("Network.enable", Map.of());
        browser.driver()
                .executeCdpCommand(
                        "Network.setExtraHTTPHeaders", Map.of("headers", Map.of("Authorization", "Bearer admin")));
    }

    @AfterEach
    void stop() {
        try (browser) {
            assertThat(browser.errors()).isEmpty();
        }
    }

    @Test
    void drawsTheValuesOfAClusterThatChange() {
        try (RecordedGateway gateway = SunAndWind.over(new RecordedGateway())) {
            browser.open(address(gateway) + "/clusters/cloud-cost");

            assertThat(browser.element(".chart canvas").getSize().getWidth()).isPositive();
        }
    }

    @Test
    void tellsThePathInLinesAndInTablesAndKeepsAReasonAsText() {
        try (RecordedGateway gateway = SunAndWind.over(new RecordedGateway())) {
            HistoryRecord.Move move = new HistoryRecord.Move(
                    SunAndWind.APPLICATION.component(SunAndWind.COMPONENT),
                    "cloud-cost",
                    "fog-energy",
                    30,
                    MARKUP,
                    MoveCause.Failover,
                    null);
            gateway.add(
                    Topics.HISTORY,
                    "move",
                    new HistoryRecord(gateway.now().minus(Duration.ofHours(9)), move, List.of()));

            browser.open(address(gateway) + "/applications/" + SunAndWind.APPLICATION);
            browser.awaitText(".next-move", "To cloud-energy at");
            assertThat(browser.count(".plot .thin")).isEqualTo(6);
            assertThat(browser.count(".plot .outage")).isEqualTo(1);
            browser.element(".strip [title^=fog-energy]").click();
            browser.awaitText(".arrival", "Cluster lost", MARKUP);
            browser.element(".path summary").click();
            browser.awaitText(".path table", "fog-cost", "cordoned", "(foreseen)", MARKUP);

            assertThat(browser.count("#injected")).isZero();
            browser.patiently().until(() -> browser.count(".path .neutral") == 0);
            assertThat(
                            browser.run(
                                    "return [...document.querySelectorAll('.stay[title^=edge-cost]')].map((one) => getComputedStyle(one).getPropertyValue('--tone'))"))
                    .asInstanceOf(InstanceOfAssertFactories.LIST)
                    .hasSizeGreaterThan(2)
                    .satisfies(colours -> assertThat(Set.copyOf(colours)).hasSize(1));
            browser.assertAccessible();
        }
    }

    @Test
    void coloursTheMapAtOtherTimesAndKeepsARegionAsText() {
        try (RecordedGateway gateway = SunAndWind.over(new RecordedGateway())) {
            ClusterProfile profile = gateway.read(
                    state -> Objects.requireNonNull(state.view().profiles().get("edge-cost")));
            gateway.add(Topics.CLUSTER_PROFILES, profile.cluster(), profile.withRegion(MARKUP));

            browser.open(address(gateway));
            browser.awaitText(".band h3", "eu-north", MARKUP);
            browser.awaitText("[data-cluster=edge-cost] .guest", "studio/render", "worker");
            String present = browser.text("[data-cluster=edge-cost] dl");
            browser.click("Other times");
            browser.element(".map-colours input").sendKeys(Keys.END);
            browser.awaitText(".map-colours", "Expected at");

            assertThat(browser.text("[data-cluster=edge-cost] dl")).isNotEqualTo(present);
            assertThat(browser.count("#injected")).isZero();
            browser.assertAccessible();
            browser.click("Tier");
            browser.awaitText(".band h3", "Cloud", "Fog", "Edge");
        }
    }

    @Test
    void staysLightWithAHundredClustersThatHaveCalendars() {
        try (RecordedGateway gateway = SunAndWind.over(RecordedGateway.large())) {
            new PageTimes(browser, "5,000 components on 102 clusters with calendars")
                    .firstPage(address(gateway), ".plot");

            browser.awaitText(".plot", "94 others");
            assertThat(browser.count(".map .tile, .map .dot")).isEqualTo(102);
            browser.assertAccessible();
        }
    }

    private static String address(RecordedGateway gateway) {
        return "http://127.0.0.1:" + gateway.port();
    }
}
