package io.qonnect.gateway.vertx.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the login against the documented habits of Entra ID, Google and Okta. */
class OidcProviderHabitsTest extends OidcFixture {
    private static final String STRICT = "QONNECT_GATEWAY_OIDC_REQUIRE_VERIFIED_EMAIL";

    private String userAfterLogin() {
        int port = replica();
        logIn(port);
        return user(port);
    }

    @Test
    void readsGroupsThatOktaGivesOnlyAtUserInfo() {
        provider.changeClaims = claims -> claims.remove("groups");
        provider.userInfo = JsonObject.of("groups", JsonArray.of("Everyone", "shop"));
        int port = replica();
        logIn(port);
        assertThat(user(port)).isEqualTo(DEVELOPER);

        provider.userInfo = new JsonObject();
        pass(FakeProvider.LIFETIME);
        assertThat(user(port)).endsWith("view [], change []");
    }

    @Test
    void ignoresUserInfoOfAnotherSubject() {
        provider.changeClaims = claims -> claims.remove("groups");
        provider.userInfo = JsonObject.of("sub", "other", "groups", JsonArray.of("shop"));

        assertThat(userAfterLogin()).endsWith("view [], change []");
    }

    @Test
    void logsInAndRenewsWhileAUserInfoThatNeverHelpedIsAway() {
        provider.changeClaims =
                claims -> claims.put("email", "admin@example.org").remove("groups");
        provider.userInfo = null;
        int port = replica();
        logIn(port);
        pass(FakeProvider.LIFETIME);

        assertThat(user(port)).endsWith("operate");
    }

    @Test
    void keepsTheGrantOfASubjectWhoseAddressUserInfoAdds() {
        environment.put(
                OidcSettings.GRANTS_FILE, file("grants.yaml", "grants: [{users: ['sub:53b4c738'], change: [shop]}]"));
        provider.changeClaims = claims -> claims.remove("email");
        provider.userInfo = JsonObject.of("email", "developer@example.org", "email_verified", true);
        assertThat(userAfterLogin()).isEqualTo(DEVELOPER);

        provider.userInfo = JsonObject.of("email", "developer@example.org");
        assertThat(userAfterLogin()).isEqualTo("sub:53b4c738: view [shop], change [shop]");
    }

    @ParameterizedTest
    @CsvSource({
        "false, other, true, admin@",
        "true, other, true, sub:",
        "true, email_verified, true, admin@",
        "true, xms_edov, true, admin@",
        "true, xms_edov, false, sub:",
        "false, email_verified, false, sub:"
    })
    void trustsAnAddressAsTheSettingSays(String strict, String claim, boolean value, String name) {
        environment.put(STRICT, strict);
        provider.changeClaims = claims -> {
            claims.remove("email_verified");
            claims.put("email", "admin@example.org").put(claim, value);
        };

        assertThat(userAfterLogin()).startsWith(name);
    }

    @ParameterizedTest
    @CsvSource({"admin@example.org, admin@", "other@example.org, sub:"})
    void takesTheVerificationFromUserInfoOnlyForTheSameAddress(String verified, String name) {
        environment.put(STRICT, "true");
        provider.changeClaims =
                claims -> claims.put("email", "admin@example.org").remove("email_verified");
        provider.userInfo = JsonObject.of("email", verified, "email_verified", true);

        assertThat(userAfterLogin()).startsWith(name);
    }

    @ParameterizedTest
    @CsvSource({
        "email, Admin@Example.ORG, true",
        "email, adm\u0131n@example.org, false",
        "upn, Admin@example.org, false",
        "email, sub:boss, false",
        "email, SUB:boss, false"
    })
    void ignoresOnlyTheAsciiCaseOfAddresses(String claim, String name, boolean operates) {
        environment.put(
                OidcSettings.GRANTS_FILE,
                file("grants.yaml", "grants: [{users: [admin@example.org, 'sub:boss'], operate: true}]"));
        environment.put(OidcSettings.USER_CLAIM, claim);
        provider.changeClaims = claims -> claims.put(claim, name);

        assertThat(userAfterLogin().endsWith("operate")).isEqualTo(operates);
    }

    @Test
    void asksGoogleForOfflineAccessAndKeepsItsOnlyRefreshToken() {
        environment.put("QONNECT_GATEWAY_OIDC_PARAMETERS", "access_type=offline&prompt=consent%20select_account");
        int port = replica();
        logIn(port);
        assertThat(provider.loginParameters)
                .containsEntry("access_type", "offline")
                .containsEntry("prompt", "consent select_account");

        Set<String> first = Set.copyOf(provider.refreshTokens);
        provider.changeTokens = tokens -> {
            tokens.remove("refresh_token");
            provider.refreshTokens.addAll(first);
        };
        for (int renewal = 0; renewal < 2; renewal++) {
            pass(FakeProvider.LIFETIME);
            assertThat(user(port)).isEqualTo(DEVELOPER);
        }
    }

    @Test
    void keepsTheQueryOfTheAuthorizationEndpoint() {
        provider.changeDiscovery =
                discovery -> discovery.put("authorization_endpoint", provider.issuer + "/auth?p=signin");

        assertThat(userAfterLogin()).isEqualTo(DEVELOPER);
        assertThat(provider.loginParameters).containsEntry("p", "signin");
    }

    @ParameterizedTest
    @CsvSource({"private_key_jwt, true", "client_secret_basic, false"})
    void sendsTheSecretInTheFormOnlyIfBasicIsNotOffered(String other, boolean inForm) {
        provider.changeDiscovery = discovery ->
                discovery.put("token_endpoint_auth_methods_supported", JsonArray.of("client_secret_post", other));
        provider.takesSecretInForm = inForm;
        int port = replica();
        logIn(port);
        pass(FakeProvider.LIFETIME);

        assertThat(user(port)).isEqualTo(DEVELOPER);
    }

    @Test
    void acceptsEntrasVersion1TokensOnlyIfItIsToldTheirNames() {
        String issuer = provider.issuer + "/v1/";
        browser.with(
                "Authorization",
                "Bearer " + provider.sign(provider.claims().put("iss", issuer).put("aud", "api://qonnect")));
        assertThat(user(replica())).contains(issuer, "api://qonnect", "QONNECT_GATEWAY_OIDC_EXTRA_ISSUERS");

        environment.put("QONNECT_GATEWAY_OIDC_EXTRA_ISSUERS", issuer);
        assertThat(user(replica()))
                .contains("QONNECT_GATEWAY_OIDC_EXTRA_AUDIENCES")
                .doesNotContain(issuer);

        environment.put("QONNECT_GATEWAY_OIDC_EXTRA_AUDIENCES", "api://other api://qonnect");
        assertThat(user(replica())).isEqualTo(DEVELOPER);
    }

    @ParameterizedTest
    @CsvSource({"issuer, /other", "token_endpoint, ''", "jwks_uri, ''"})
    void refusesADiscoveryDocumentThatItCannotTrust(String field, String path) {
        provider.changeDiscovery = discovery -> discovery.put(field, path.isEmpty() ? path : provider.issuer + path);

        assertThat(browser.get(replica(), "/auth/login").status()).isEqualTo(503);
    }

    @Test
    void callsTheProviderThroughAProxy() {
        List<String> forwarded = new CopyOnWriteArrayList<>();
        Router proxy = Router.router(vertx);
        proxy.route().handler(request -> {
            forwarded.add(request.request().uri());
            request.response().setStatusCode(502).end();
        });
        environment.put("QONNECT_GATEWAY_OIDC_PROXY", "http://127.0.0.1:" + serve(proxy));

        assertThat(browser.get(replica(), "/auth/login").status()).isEqualTo(503);
        assertThat(forwarded).containsExactly(provider.issuer + "/.well-known/openid-configuration");
    }

    @ParameterizedTest
    @CsvSource({
        "PARAMETERS, redirect_uri=x",
        "PARAMETERS, offline",
        "PARAMETERS, a=%zz",
        "PARAMETERS, a=1&a=2",
        "REQUIRE_VERIFIED_EMAIL, yes",
        "RENEW_AFTER, 5",
        "MAX_SESSION, 0",
        "PROXY, 127.0.0.1:1",
        "PROXY, http://me:hidden@127.0.0.1:1"
    })
    void namesAWrongSetting(String setting, String value) {
        environment.put("QONNECT_GATEWAY_OIDC_" + setting, value);

        assertThat(problems(false))
                .singleElement()
                .asString()
                .startsWith("QONNECT_GATEWAY_OIDC_" + setting)
                .doesNotContain("hidden");
    }
}
