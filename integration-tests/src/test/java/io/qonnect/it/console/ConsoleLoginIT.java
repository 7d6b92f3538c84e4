package io.qonnect.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.vertx.login.ShortLogins;
import io.qonnect.testbed.process.PortAllocator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the console always leaves a way to sign in, whatever the OpenID provider answers. */
@Tag("slow")
class ConsoleLoginIT {
    private final int port = PortAllocator.free();
    private final String url = "http://127.0.0.1:" + port;

    @Test
    void explainsMissingRightsRefusalsAndOutages(@TempDir Path folder) throws IOException {
        try (Browser browser = new Browser();
                ShortLogins provider = new ShortLogins(folder, url)) {
            provider.startGateway(port);
            browser.open(url + "/applications");
            logIn(browser, provider, "Sign in", "<b>canteen</b>");
            browser.awaitText(
                    "main", "You have no rights", "developer@example.org", "email_verified", "<b>canteen</b>");
            browser.assertAccessible();
            logIn(browser, provider, "Sign in again", "shop");
            browser.element(".avatar");

            provider.refuseRenewal(400, "interaction_required");
            browser.open(url + "/applications");
            browser.awaitText("h1", "Sign in to QONNECT");
            logIn(browser, provider, "Sign in", "shop");
            browser.element(".avatar");

            provider.refuseRenewal(500, "server_error");
            browser.open(url + "/applications");
            browser.awaitText("h1", "Your login cannot be checked");
            browser.assertAccessible();
            browser.click("Sign in again");
            browser.awaitText("h1", "Sign in to QONNECT");
            assertThat(browser.errors()).isEmpty();
        }
    }

    private void logIn(Browser browser, ShortLogins provider, String button, String group) {
        browser.click(button);
        String page = browser.patiently()
                .until(() -> Objects.requireNonNull(browser.driver().getCurrentUrl()), now -> !now.startsWith(url));
        browser.open(url + provider.logInWithGroup(page, group));
    }
}
