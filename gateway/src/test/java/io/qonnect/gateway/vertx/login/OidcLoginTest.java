package io.qonnect.gateway.vertx.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the OpenID Connect login of browsers. */
class OidcLoginTest extends OidcFixture {
    private String callback(int port, String next) {
        return provider.logIn(browser.get(port, "/auth/login?next=" + URLEncoder.encode(next, StandardCharsets.UTF_8))
                .headers()
                .get("Location"));
    }

    @Test
    void logsInAcrossReplicas() {
        int first = replica();
        assertThat(browser.get(first, "/user").status()).isEqualTo(401);

        Browser.Reply back = browser.get(replica(), callback(first, "/applications/shop/web?tab=why"));

        assertThat(back.headers().get("Location")).isEqualTo(URL + "/applications/shop/web?tab=why");
        assertThat(back.headers().getAll("Set-Cookie"))
                .allSatisfy(cookie -> assertThat(cookie).contains("Secure").containsIgnoringCase("HttpOnly"));
        assertThat(browser.cookies).containsOnlyKeys("__Host-qonnect");
        assertThat(browser.get(first, "/user").body()).isEqualTo(DEVELOPER);
        assertThat(browser.post(first, "/user", "").status()).isEqualTo(403);
    }

    @Test
    void letsTenTabsLogInAtOnce() {
        int port = replica();
        List<String> callbacks = IntStream.range(0, 10)
                .mapToObj(tab -> callback(port, "/" + tab))
                .toList();

        for (int tab = 0; tab < 10; tab++) {
            assertThat(browser.get(port, callbacks.get(tab)).headers().get("Location"))
                    .isEqualTo(URL + "/" + tab);
        }
    }

    @Test
    void returnsOnlyToItsOwnPages() {
        int port = replica();

        for (String next : List.of(
                "//example.com",
                "/\\example.com",
                "https://example.com",
                "@example.com",
                ".example.com",
                "/\t/example.com",
                "/a\r\nb: c",
                "/auth/login",
                "",
                "/" + "a".repeat(2000))) {
            assertThat(browser.get(port, callback(port, next)).headers().get("Location"))
                    .as(next)
                    .isEqualTo(URL + "/");
        }
    }

    @Test
    void refusesALoginThatAnotherBrowserBegan() {
        int port = replica();
        String callback = callback(port, "/");
        Browser other = new Browser(client, "qonnect.example.org");

        assertThat(other.get(port, callback).status()).isEqualTo(400);
        String own = provider.logIn(other.get(port, "/auth/login").headers().get("Location"));
        assertThat(other.get(port, own.replaceFirst("&code=.*", callback.substring(callback.indexOf("&code="))))
                        .body())
                .contains("invalid_grant");
        assertThat(other.get(port, "/auth/callback?state=a%0d%0a&code=b").status())
                .isEqualTo(400);
        assertThat(other.cookies).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"nonce", "aud", "azp", "iss"})
    void refusesAnIdTokenOfAnotherLogin(String claim) {
        provider.changeClaims = claims -> claims.put(claim, "other");

        assertThat(logIn(replica()).status()).isEqualTo(403);
        assertThat(browser.cookies).isEmpty();
    }

    @Test
    void showsOnlyTheCodeOfAProvidersError() {
        int port = replica();

        assertThat(browser.get(port, callback(port, "/").replace("&code=", "&error=access_denied&x="))
                        .body())
                .endsWith(": access_denied.");
        assertThat(browser.get(port, callback(port, "/").replace("&code=", "&error=%3Cb%3E&x="))
                        .body())
                .doesNotContain("<");
    }

    @Test
    void refusesCookiesThatItDidNotSeal() {
        int port = replica();
        logIn(port);
        environment.put(OidcSettings.COOKIE_KEY_FILE, file("other", SECRET + "0"));
        assertThat(browser.get(replica(), "/user").status()).isEqualTo(401);

        String cookie = browser.cookies.getOrDefault("__Host-qonnect", "");
        for (String changed : List.of(
                cookie.substring(0, 100) + cookie.substring(104),
                cookie.substring(0, cookie.length() - 6),
                "a.b.c.d.e",
                "e30....",
                "x")) {
            browser.cookies.put("__Host-qonnect", changed);
            assertThat(browser.get(port, "/user").status()).as(changed).isEqualTo(401);
        }
    }

    @Test
    void renewsAnExpiredSessionOnceAndLearnsNewGroups() {
        int port = replica();
        logIn(port);
        browser.get(port, "/user");
        assertThat(provider.renewals).hasValue(0);
        Map<String, String> old = Map.copyOf(browser.cookies);

        pass(FakeProvider.LIFETIME.multipliedBy(10));
        List<Future<Browser.Reply>> page = IntStream.range(0, 6)
                .mapToObj(i -> browser.send(HttpMethod.GET, port, "/user", ""))
                .toList();

        assertThat(page).allSatisfy(reply -> assertThat(reply.await().body()).isEqualTo(DEVELOPER));
        assertThat(provider.renewals).hasValue(1);
        assertThat(browser.cookies).isNotEqualTo(old);
        provider.changeClaims = claims -> claims.put("groups", JsonArray.of());
        pass(FakeProvider.LIFETIME);
        assertThat(browser.get(replica(), "/user").body()).endsWith("view [], change []");
    }

    @Test
    void keepsTheUserWhenAnotherReplicaHasUsedTheRefreshToken() {
        int port = replica();
        logIn(port);
        provider.refreshTokens.clear();
        pass(FakeProvider.LIFETIME.minusSeconds(50));

        Browser.Reply reply = browser.get(port, "/user");

        assertThat(provider.renewals).hasValue(1);
        assertThat(reply.body()).isEqualTo(DEVELOPER);
        assertThat(reply.headers().getAll("Set-Cookie")).isEmpty();
        pass(Duration.ofSeconds(50));
        assertThat(browser.get(port, "/user").status()).isEqualTo(401);
    }

    @Test
    void renewsWithRepliesThatHaveOnlyAnAccessToken() {
        int port = replica();
        logIn(port);
        provider.changeTokens = tokens -> tokens.remove("id_token");
        provider.userInfo = JsonObject.of("groups", JsonArray.of("shop"));
        pass(FakeProvider.LIFETIME);

        assertThat(browser.get(port, "/user").body()).isEqualTo(DEVELOPER);
    }

    @Test
    void refusesARenewalForAnotherUser() {
        int port = replica();
        logIn(port);
        provider.changeClaims = claims -> claims.put("sub", "other");
        pass(FakeProvider.LIFETIME);

        assertThat(browser.get(port, "/user").status()).isEqualTo(401);
    }

    @Test
    void endsASessionWithoutRefreshTokenOnTime() {
        provider.changeTokens = tokens -> tokens.remove("refresh_token");
        int port = replica();
        logIn(port);
        assertThat(browser.get(port, "/user").body()).isEqualTo(DEVELOPER);

        pass(FakeProvider.LIFETIME);
        assertThat(browser.get(port, "/user").status()).isEqualTo(401);
    }

    @Test
    void logsNobodyOutWhileTheProviderIsAway() {
        provider.down = true;
        int port = replica();
        assertThat(browser.get(port, "/auth/login").status()).isEqualTo(503);
        provider.down = false;
        pass(CachedResponse.PAUSE);
        logIn(port);

        provider.down = true;
        assertThat(browser.get(port, "/user").body()).isEqualTo(DEVELOPER);
        pass(FakeProvider.LIFETIME);
        assertThat(browser.get(port, "/user").status()).isEqualTo(503);
        provider.down = false;
        assertThat(browser.get(port, "/user").body()).isEqualTo(DEVELOPER);
    }

    @Test
    void keepsALongRefreshTokenAndRevokesItAtTheLogout() {
        provider.refreshTokenLength = 5000;
        int port = replica();
        logIn(port);
        assertThat(browser.cookies).hasSize(2);
        assertThat(browser.get(port, "/user").body()).isEqualTo(DEVELOPER);

        assertThat(browser.with(BrowserRoutes.REQUEST_HEADER, "1")
                        .post(port, "/auth/logout", "")
                        .status())
                .isEqualTo(204);

        assertThat(browser.cookies).isEmpty();
        assertThat(provider.refreshTokens).isEmpty();
    }

    @Test
    void namesEverySettingThatIsWrong() {
        assertThat(problems(false)).isEmpty();
        environment.putAll(Map.of(
                LoginFactory.URL,
                URL + "/console",
                OidcSettings.ISSUER,
                "http://login.example.org",
                OidcSettings.CA,
                file("ca", "no certificate"),
                OidcSettings.GRANTS_FILE,
                file("grants.yaml", "grants: [{group: shop}]")));
        assertThat(problems(false))
                .extracting(problem -> problem.split("[ :]", 2)[0])
                .containsExactlyInAnyOrder(
                        LoginFactory.URL, OidcSettings.ISSUER, OidcSettings.CA, OidcSettings.GRANTS_FILE);

        environment.keySet().retainAll(Set.of(LoginFactory.LOGIN));
        assertThat(problems(false))
                .extracting(problem -> problem.split(" is not set", 2)[0])
                .containsExactlyInAnyOrder(
                        LoginFactory.URL,
                        OidcSettings.ISSUER,
                        OidcSettings.CLIENT_ID,
                        OidcSettings.GRANTS_FILE,
                        OidcSettings.COOKIE_KEY_FILE);
    }

    @Test
    void endsEventStreamsWhileTheSessionIsDueAndValid() {
        OidcSession session = new OidcSession(
                "1", "developer", List.of(), now(), now().plus(FakeProvider.LIFETIME), "refresh", null, null, null);

        Instant end = session.streamsEnd(now());

        assertThat(session.isRenewalDue(end) && session.isValid(end)).isTrue();
        assertThat(session.streamsEnd(end)).isEqualTo(session.expires());
        assertThat(new SessionLimits(null, Duration.ofMinutes(1)).streamsEnd(session, now()))
                .isEqualTo(now().plusSeconds(60));
    }
}
