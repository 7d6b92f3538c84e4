package io.qonnect.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.ShopFleet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The console with 500 sites and a roll-out, against a gateway with recorded topics. */
@Tag("slow")
class ConsoleSitesIT {
    private static final String MARKUP = "<img src=x onerror=\"document.title='markup'\">";

    private final Browser browser = new Browser();

    @AfterEach
    void stop() {
        try (browser) {
            assertThat(browser.errors()).isEmpty();
        }
    }

    @Test
    void showsAWaveAndFindsSites() {
        try (RecordedGateway gateway = ShopFleet.inWave()) {
            open(gateway, "viewer", "/applications/shops/shops");
            browser.awaitText(".waves [aria-current]", "Wave 3", "125 copies");
            browser.awaitText(".site-filters", "9 offline", "125 serving the new version");
            assertThat(browser.count(".site-grid > i")).isEqualTo(ShopFleet.SITES);
            assertThat(browser.count("tbody tr")).as("rows of all tables").isLessThan(20);
            browser.assertAccessible();

            browser.paste("[aria-label='Filter by labels']", "town=ulm");
            browser.press(Keys.ENTER);
            browser.awaitText("[aria-label='Sites of till'] footer", "of 41 that match");
            browser.paste("[aria-label='Find a site or a reason']", "ulm-40");
            browser.patiently().until(() -> browser.count(".site-grid > :not(.faded)") == 1);
            browser.click("ulm-40");
            browser.awaitText("dialog", "till at ulm-40", "town=ulm", "till-6d5f8c9b47-x7k20");
            browser.assertAccessible();

            open(gateway, "viewer", "/?application=shops/shops");
            browser.patiently().until(() -> browser.count(".dot") > 490 && browser.count(".arrows .call") > 0);
            assertThat(browser.count(".arrows .call"))
                    .as("from the dots to each backend, and from the one site with a tile")
                    .isEqualTo(3);
        }
    }

    @Test
    void keepsMarkupAsTextAndRetriesOnlyWithTheRight() {
        try (RecordedGateway gateway = ShopFleet.rolledBack()) {
            for (String cluster : List.of("cloud-cost", ShopFleet.FIRST)) {
                ShopFleet.reportLabels(gateway, cluster, Map.of("zone", MARKUP));
            }
            open(gateway, "viewer", "/applications/shops/shops");
            browser.awaitText(".rollout", "Rolled back", ShopFleet.CRASH);
            browser.awaitText("[aria-label='Sites of till'] tbody tr", ShopFleet.FIRST, "Failing", "<img src=x");
            browser.awaitText("[aria-label='Clusters of backend']", "2 of 3", MARKUP);
            browser.assertAccessible();
            browser.element(".site-grid > .failing").click();
            browser.awaitText("dialog", "zone=" + MARKUP, "exit code 1: <img src=x");
            assertThat(browser.count("img:not(.logo)")).isZero();
            browser.press(Keys.ESCAPE);

            browser.click("Retry");
            browser.awaitText("dialog .notice", "login");
            assertThat(browser.element("dialog footer .primary").isEnabled()).isFalse();

            open(gateway, "admin", "/applications/shops/shops?do=retry");
            browser.patiently()
                    .until(() -> browser.element("dialog footer .primary").isEnabled());
            browser.element("dialog footer .primary").click();
            browser.awaitText(".toast", "recorded");
            assertThat(gateway.written())
                    .singleElement()
                    .satisfies(order -> assertThat(order.key()).isEqualTo("shops/shops"))
                    .satisfies(order -> assertThat(order.value()).containsIgnoringCase("resume"));
        }
    }

    @Test
    void skipsASite() {
        try (RecordedGateway gateway = ShopFleet.rolledBack()) {
            open(gateway, "admin", "/applications/shops/shops?do=skip");
            browser.awaitText("dialog", "No wave waits");
            browser.assertAccessible();
            assertThat(browser.element("dialog footer .primary").isEnabled()).isFalse();

            browser.element("dialog option[value='" + ShopFleet.FIRST + "']").click();
            browser.patiently()
                    .until(() -> browser.element("dialog footer .primary").isEnabled());
            browser.element("dialog footer .primary").click();

            browser.awaitText(".toast", "recorded");
            assertThat(gateway.written())
                    .singleElement()
                    .satisfies(order -> assertThat(order.value()).contains("SkipSite", ShopFleet.FIRST));
        }
    }

    private void open(RecordedGateway gateway, String user, String path) {
        browser.driver().executeCdpCommand("Network.enable", Map.of());
        browser.driver()
                .executeCdpCommand(
                        "Network.setExtraHTTPHeaders", Map.of("headers", Map.of("Authorization", "Bearer " + user)));
        browser.open("http://127.0.0.1:" + gateway.port() + path);
    }
}
