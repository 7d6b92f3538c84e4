package io.qonnect.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.kb.event.Event;
import io.qonnect.kb.topic.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WindowType;

/** The console in a large federation and under bad conditions, against a gateway with recorded topics. */
@Tag("slow")
class ConsoleLimitsIT {
    private final Browser browser = new Browser();

    @AfterEach
    void stop() {
        try (browser) {
            assertThat(browser.errors()).isEmpty();
        }
    }

    @Test
    void staysLightWithFiveThousandComponents() throws IOException {
        String hello = Files.readString(Path.of("../examples/hello.yaml"));
        try (RecordedGateway gateway = RecordedGateway.large()) {
            PageTimes times = new PageTimes(browser, "5,000 components on 102 clusters");
            logIn();
            times.firstPage(address(gateway));
            browser.awaitText("h1", "5,000 components");
            browser.awaitText(".dots", "17 empty, 17 cordoned");
            browser.assertAccessible();

            times.changes(
                    i -> gateway.accept(hello.replace("{name: hello}", "{name: added-" + i + "}")),
                    i -> "1," + (251 + i) + " applications");

            browser.click("Applications");
            browser.awaitText("footer", "50 of 1,290");
            browser.click("Next page");
            browser.click("First page");
            browser.paste("[type=search]", "shop-1249");
            browser.patiently().until(() -> browser.count("tbody tr") == 1);
        }
    }

    @Test
    void tenTabsDoNotExhaustTheConnections() {
        try (RecordedGateway gateway = new RecordedGateway()) {
            for (int tab = 0; tab < 10; tab++) {
                browser.driver().switchTo().newWindow(WindowType.TAB);
                logIn();
                browser.open(address(gateway) + "/events");
                browser.awaitText(".freshness", "Live");
            }
            say(gateway, "while nine tabs were hidden");

            for (String tab : browser.driver().getWindowHandles()) {
                if (String.valueOf(browser.driver().switchTo().window(tab).getTitle())
                        .startsWith("Events")) {
                    browser.awaitText(".freshness", "Live");
                    browser.awaitText("tbody", "while nine tabs were hidden");
                }
            }
        }
    }

    @Test
    void isStaleBehindABufferingProxyAndStillFetchesNews() throws IOException {
        try (RecordedGateway gateway = new RecordedGateway();
                BufferingProxy proxy = new BufferingProxy(address(gateway))) {
            logIn();
            browser.open(proxy.address() + "/applications/bookinfo/bookinfo/events?do=weights");

            browser.awaitText("main > .notice", "stale", "a proxy buffers");
            browser.awaitText(".preview", "Preview");
            browser.assertAccessible();
            assertThat(browser.element("dialog footer .primary").isEnabled()).isFalse();
            say(gateway, "without a stream");
            browser.awaitText("tbody", "without a stream");
        }
    }

    @Test
    void allowsNoChangeWhileKafkaIsNotHeard() {
        try (RecordedGateway gateway = new RecordedGateway()) {
            logIn();
            browser.open(address(gateway) + "/applications/hello/hello?do=weights");
            browser.patiently()
                    .until(() -> browser.element("dialog footer .primary").isEnabled());

            gateway.pass(Duration.ofSeconds(30));

            browser.awaitText("main > .notice", "stale", "cannot reach Kafka");
            assertThat(browser.count("dialog footer .primary:enabled, .page-head > .row > button:enabled"))
                    .isZero();
            assertThat(gateway.written()).isEmpty();
        }
    }

    @Test
    void doesNotOverwriteAChangeMadeAfterThePreview() throws IOException {
        try (RecordedGateway gateway = new RecordedGateway()) {
            logIn();
            browser.open(address(gateway) + "/applications/hello/hello?do=weights&weights=carbon=1");
            browser.patiently()
                    .until(() -> browser.element("dialog footer .primary").isEnabled());
            gateway.accept(Files.readString(Path.of("../examples/hello.yaml")).replace("nginx:1.29", "nginx:1.30"));

            browser.click("Apply weights");

            browser.awaitText("dialog .notice", "Somebody changed the application");
            assertThat(gateway.written()).isEmpty();
            browser.click("Apply weights");
            browser.awaitText(".toast", "recorded");
            assertThat(gateway.written())
                    .singleElement()
                    .satisfies(written -> assertThat(written.value()).contains("nginx:1.30", "carbon"));
        }
    }

    private void logIn() {
        browser.driver().executeCdpCommand("Network.enable", Map.of());
        browser.driver()
                .executeCdpCommand(
                        "Network.setExtraHTTPHeaders", Map.of("headers", Map.of("Authorization", "Bearer admin")));
    }

    private static void say(RecordedGateway gateway, String message) {
        String key = "bookinfo/bookinfo";
        gateway.add(
                Topics.EVENTS,
                key,
                Event.of(gateway.now(), Event.Severity.Normal, "Noted", "test", key, null, null, message));
    }

    private static String address(RecordedGateway gateway) {
        return "http://127.0.0.1:" + gateway.port();
    }
}
