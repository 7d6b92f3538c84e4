package io.qonnect.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.Documents;
import io.qonnect.gateway.fixture.RecordedGateway;
import io.qonnect.gateway.fixture.Scene;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.openqa.selenium.Keys;

/** The console's editor, orders and lists in Chromium, on recorded topics. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleChangesIT {
    private static final String SHOP = "/applications/hello/shop";
    private static final String CLAIM = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: uploads}, spec:"
            + " {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
    private static final String DOCUMENT = Documents.withSecret("hello", "shop", "first-password")
            .replace("namespace: hello", "namespace: hello, labels: {team: retail}")
            .replace("manifests:", "manifests:\n    - " + CLAIM);

    @AutoClose
    private final Browser browser = new Browser();

    private RecordedGateway gateway;

    @BeforeEach
    void logIn() {
        gateway = new RecordedGateway();
        gateway.accept(DOCUMENT);
        browser.driver().executeCdpCommand("Network.enable", Map.of());
        browser.driver()
                .executeCdpCommand(
                        "Network.setExtraHTTPHeaders", Map.of("headers", Map.of("Authorization", "Bearer admin")));
    }

    @AfterEach
    void leave() {
        browser.open("about:blank");
        gateway.close();
        assertThat(browser.errors()).isEmpty();
    }

    @Test
    void editsAnApplicationWithoutShowingItsSecret() {
        open(SHOP + "?do=edit");
        String shown = String.valueOf(browser.element("textarea").getDomProperty("value"));
        assertThat(shown).doesNotContain("first-password");

        browser.paste("textarea", shown.replace("nginx:1.29", "nginx:1.30"));
        browser.awaitText(".preview[aria-busy=false]", "nginx:1.30");
        browser.assertAccessible();
        browser.element("dialog .primary").click();

        assertThat(awaitWritten()).contains("nginx:1.30", "first-password", "retail");
    }

    @Test
    void anOpenEditorDoesNotUndoAVersionThatArrivedMeanwhile() {
        open(SHOP + "?do=edit");
        String shown = String.valueOf(browser.element("textarea").getDomProperty("value"));
        gateway.accept(DOCUMENT.replace("cpu: 10m", "cpu: 20m"));

        browser.paste("textarea", shown.replace("nginx:1.29", "nginx:1.30"));
        browser.awaitText(".preview[aria-busy=false]", "nginx:1.30");
        browser.element("dialog .primary").click();

        browser.awaitText("dialog", "Somebody changed the application");
        assertThat(gateway.written()).isEmpty();
    }

    @Test
    void asksForTheNameBeforeDataIsDeleted() {
        open(SHOP + "?do=delete");
        browser.awaitText(".confirmation", "uploads");
        browser.paste(".confirmation input", "sho");
        assertThat(browser.element("dialog .danger").isEnabled()).isFalse();
        browser.assertAccessible();

        browser.press("p");
        browser.click("Delete everywhere");

        assertThat(awaitWritten()).isEmpty();
    }

    @Test
    void pausesAnApplication() {
        open("/applications/bookinfo/bookinfo");
        browser.click("Pause");
        browser.element("dialog .primary:enabled").click();

        assertThat(awaitWritten()).contains("\"Pause\"");
    }

    @Test
    void filtersAndSortsLists() {
        open("/applications");
        browser.paste("[aria-label='Filter by labels']", "team in (retail)");
        browser.press(Keys.ENTER);
        browser.patiently().until(() -> browser.count("tbody tr") == 1);
        browser.awaitText("tbody", "hello/shop", "team=retail");
        browser.assertAccessible();

        browser.click("Clusters");
        browser.click("Carbon");
        browser.awaitText("tbody tr:first-child", "edge-energy");
        browser.click("Carbon");
        browser.awaitText("tbody tr:first-child", "edge-cost");
    }

    @Test
    void resumesFailoversFromTheCardOfAMassFailure() {
        gateway.close();
        gateway = Scene.MASS_FAILURE.start();
        open("/");
        browser.click("Resume failovers");
        browser.element("dialog .primary:enabled").click();

        assertThat(awaitWritten()).contains("\"Resume\"");
    }

    private void open(String path) {
        browser.open("http://127.0.0.1:" + gateway.port() + path);
        browser.awaitText(".freshness", "Live");
    }

    private String awaitWritten() {
        return browser.patiently()
                .until(gateway::written, written -> !written.isEmpty())
                .get(0)
                .value();
    }
}
