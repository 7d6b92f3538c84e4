package io.qonnect.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.ClusterLosses;
import io.qonnect.gateway.fixture.Outages;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cards of outages, the page Findings and the runbook, against a gateway with recorded topics. */
@Tag("slow")
class ConsoleFindingsIT {
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    @Test
    void leadsFromAnOutageToWhatHelpsAndKeepsTextAsText() {
        try (RecordedGateway gateway = ClusterLosses.lostCluster();
                Browser browser = new Browser()) {
            Outages.refuse(gateway, AppKey.parse("hello"), MARKUP);
            String console = "http://127.0.0.1:" + gateway.port();
            browser.driver().executeCdpCommand("Network.enable", Map.of());
            browser.driver()
                    .executeCdpCommand(
                            "Network.setExtraHTTPHeaders", Map.of("headers", Map.of("Authorization", "Bearer admin")));

            browser.open(console);
            browser.awaitText("h1", "bookinfo and paper-bookinfo are down");
            browser.awaitText(
                    "[aria-label=Incidents]",
                    "fog-energy is lost",
                    "since",
                    "bookinfo / details",
                    "Users may have waited up to 24 s");
            browser.assertAccessible();
            browser.click("Uncordon fog-cost");
            browser.awaitText("dialog", "Uncordon fog-cost");

            for (String page : List.of("/applications/hello/hello", "/findings")) {
                browser.open(console + page);
                browser.awaitText("main", "was refused", MARKUP);
                assertThat(browser.count("main img")).isZero();
                browser.assertAccessible();
            }

            browser.element(".incident .runbook-link").click();
            browser.awaitText("article", "check the cluster's agent, API server, nodes and network");
            browser.assertAccessible();
            assertThat(browser.errors()).isEmpty();
        }
    }
}
