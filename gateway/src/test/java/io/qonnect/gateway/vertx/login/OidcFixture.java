package io.qonnect.gateway.vertx.login;

import java.util.Map;
import org.junit.jupiter.api.BeforeEach;

/** Sets up an OpenID Connect login against a {@link FakeProvider}. */
abstract class OidcFixture extends LoginFixture {
    static final String URL = "https://qonnect.example.org";
    static final String DEVELOPER = "developer@example.org: view [shop], change [shop]";

    final FakeProvider provider = new FakeProvider(this);
    final Browser browser = new Browser(client, "qonnect.example.org");

    /** Logs the browser in, and returns the gateway's reply to the callback. */
    Browser.Reply logIn(int port) {
        return browser.get(
                port, provider.logIn(browser.get(port, "/auth/login").headers().get("Location")));
    }

    /** Returns the browser's user with their rights, or why there is none. */
    String user(int port) {
        return browser.get(port, "/user").body();
    }

    int status(int port) {
        return browser.get(port, "/user").status();
    }

    @BeforeEach
    void configure() {
        environment.putAll(Map.of(
                LoginFactory.LOGIN,
                "oidc",
                LoginFactory.URL,
                URL + "/",
                OidcSettings.ISSUER,
                provider.issuer,
                OidcSettings.CLIENT_ID,
                "qonnect",
                OidcSettings.CLIENT_SECRET_FILE,
                file("client", FakeProvider.CLIENT_SECRET),
                OidcSettings.COOKIE_KEY_FILE,
                file("key", SECRET),
                OidcSettings.GRANTS_FILE,
                file("grants.yaml", """
                        grants:
                        - {groups: [shop], change: [shop]}
                        - {users: [admin@example.org], operate: true}
                        """)));
    }
}
