package io.qonnect.gateway.vertx.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how sessions are renewed and how they end. */
class OidcRenewalTest extends OidcFixture {
    @ParameterizedTest
    @CsvSource({
        "400, interaction_required, 401",
        "400, consent_required, 401",
        "400, unauthorized_client, 401",
        "401, invalid_client, 401",
        "403, a_code_of_tomorrow, 401",
        "200, bad_refresh_token, 401",
        "500, invalid_request, 401",
        "400, temporarily_unavailable, 503",
        "500, server_error, 503",
        "429, too_many_requests, 503"
    })
    void tellsARefusalFromAnOutageByTheErrorCode(int status, String code, int expected) {
        int port = replica();
        logIn(port);
        provider.tokenEndpoint = request -> FakeProvider.refuse(request, status, code, "AADSTS50076");
        pass(FakeProvider.LIFETIME);

        assertThat(status(port)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"400, 401", "401, 401", "200, 503", "404, 503", "502, 503"})
    void judgesAReplyWithoutErrorCodeByItsStatus(int status, int expected) {
        int port = replica();
        logIn(port);
        provider.tokenEndpoint =
                request -> request.response().setStatusCode(status).end("<html>");
        pass(FakeProvider.LIFETIME);

        assertThat(status(port)).isEqualTo(expected);
    }

    @Test
    void letsTheUserSignInAgainWhenEntraWantsASecondFactor() {
        int port = replica();
        logIn(port);
        provider.tokenEndpoint = request -> FakeProvider.refuse(request, 400, "interaction_required", "AADSTS50076");
        pass(FakeProvider.LIFETIME);

        assertThat(user(port)).contains("interaction_required");
        assertThat(browser.cookies).isEmpty();
        provider.tokenEndpoint = null;
        logIn(port);
        assertThat(user(port)).isEqualTo(DEVELOPER);
    }

    @Test
    void learnsPresentGroupsFromUserInfoWhenARenewalHasNoIdToken() {
        int port = replica();
        logIn(port);
        provider.changeTokens = tokens -> tokens.remove("id_token");
        provider.userInfo = JsonObject.of("groups", JsonArray.of("canteen"));
        pass(FakeProvider.LIFETIME);

        assertThat(user(port)).isEqualTo("developer@example.org: view [], change []");
    }

    @Test
    void endsASessionWhoseGroupsARenewalCannotConfirm() {
        int port = replica();
        logIn(port);
        provider.changeTokens = tokens -> tokens.remove("id_token");
        pass(FakeProvider.LIFETIME);

        assertThat(status(port)).isEqualTo(401);
    }

    @Test
    void renewsWithoutIdTokenAndUserInfoIfNoGroupCounts() {
        provider.changeDiscovery = discovery -> discovery.remove("userinfo_endpoint");
        provider.changeClaims =
                claims -> claims.put("email", "admin@example.org").remove("groups");
        int port = replica();
        logIn(port);
        provider.changeTokens = tokens -> tokens.put("expires_in", "240").remove("id_token");
        pass(FakeProvider.LIFETIME);

        assertThat(user(port)).endsWith("operate");
    }

    @Test
    void keepsTheNewRefreshTokenWhileUserInfoIsAway() {
        provider.changeClaims = claims -> claims.remove("groups");
        JsonObject groups = JsonObject.of("groups", JsonArray.of("shop"));
        provider.userInfo = groups;
        int port = replica();
        logIn(port);
        provider.userInfo = null;
        pass(FakeProvider.LIFETIME);

        assertThat(status(port)).isEqualTo(503);
        provider.userInfo = groups;
        assertThat(user(port)).isEqualTo(DEVELOPER);
    }

    @Test
    void refusesACopyOfTheCookieAfterTheLogout() {
        provider.changeDiscovery = discovery -> discovery.remove("revocation_endpoint");
        int port = replica();
        logIn(port);
        Map<String, String> copy = Map.copyOf(browser.cookies);
        pass(FakeProvider.LIFETIME.minusSeconds(10));
        user(port);
        browser.with(BrowserRoutes.REQUEST_HEADER, "1").post(port, "/auth/logout", "");

        browser.cookies.putAll(copy);
        assertThat(status(port)).isEqualTo(401);
        logIn(port);
        assertThat(user(port)).isEqualTo(DEVELOPER);
    }

    @Test
    void asksTheProviderSoonerIfItIsToldTo() {
        int port = replica();
        logIn(port);
        environment.put("QONNECT_GATEWAY_OIDC_RENEW_AFTER", "1m");
        int strict = replica();
        provider.refreshTokens.clear();
        pass(Duration.ofMinutes(1));

        assertThat(status(port)).isEqualTo(200);
        assertThat(status(strict)).isEqualTo(401);
    }

    @Test
    void endsASessionAtItsMaximumAgeDespiteRenewals() {
        environment.put("QONNECT_GATEWAY_OIDC_MAX_SESSION", "10m");
        int port = replica();
        logIn(port);
        for (int renewal = 0; renewal < 2; renewal++) {
            pass(FakeProvider.LIFETIME);
            assertThat(user(port)).isEqualTo(DEVELOPER);
        }

        pass(Duration.ofMinutes(2));
        assertThat(status(port)).isEqualTo(401);
    }

    @Test
    void acceptsAndRenewsACookieWithOnlyTheFirstFields() {
        provider.refreshTokens.add("kept");
        JsonObject session = JsonObject.of(
                "subject",
                "53b4c738",
                "name",
                "developer@example.org",
                "groups",
                JsonArray.of("shop"),
                "since",
                now().toString(),
                "expires",
                now().plus(FakeProvider.LIFETIME).toString(),
                "refreshToken",
                "kept");
        browser.cookies.put("__Host-qonnect", new CookieCipher(SECRET).seal(session.encode()));
        int port = replica();

        assertThat(user(port)).isEqualTo(DEVELOPER);
        pass(FakeProvider.LIFETIME);
        assertThat(user(port)).isEqualTo(DEVELOPER);
        assertThat(provider.renewals).hasValue(1);
    }

    @Test
    void logsInWithoutARefreshTokenThatNoCookieHolds() {
        provider.refreshTokenLength = 12_000;
        int port = replica();
        logIn(port);

        assertThat(user(port)).isEqualTo(DEVELOPER);
    }
}
