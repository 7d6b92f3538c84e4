package io.qonnect.gateway.vertx.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.gateway.fixture.TestLimits;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the API and the log say about refused tokens and about users without rights. */
class OidcExplanationsTest extends OidcFixture {
    @AutoClose
    private final CapturedLoginLog log = new CapturedLoginLog();

    private int gateway() throws IOException {
        return gateway(0, TestLimits.limits(1_000, 1, 1));
    }

    private JsonObject session(int port) {
        return new JsonObject(browser.get(port, "/api/v1/session").body());
    }

    @Test
    void tellsAUserWithoutRightsWhichClaimsArrived() throws IOException {
        provider.changeClaims =
                claims -> claims.put("groups", JsonArray.of("/shop", "canteen")).put("phone_number", "555-0100");
        int port = gateway();
        logIn(port);

        String why = session(port).getString("whyNoRights");
        Browser.Reply refused = browser.get(port, "/api/v1/applications");

        assertThat(why)
                .contains("developer@example.org", "email_verified", "phone_number", "/shop, canteen")
                .doesNotContain("555-0100");
        assertThat(refused.status()).isEqualTo(403);
        assertThat(new JsonObject(refused.body()).getString("detail")).endsWith(why);
        assertThat(log.lines).anyMatch(line -> line.contains("/shop, canteen"));
    }

    @Test
    void saysNothingOfClaimsToAUserWithRights() throws IOException {
        int port = gateway();
        logIn(port);

        assertThat(session(port).fieldNames()).contains("user").doesNotContain("whyNoRights", "refusal");
    }

    @Test
    void keepsTheCookieSmallForAUserWithManyGroupsAndNoRights() throws IOException {
        provider.changeClaims = claims -> claims.put(
                "groups",
                Stream.generate(() -> UUID.randomUUID().toString()).limit(200).toList());
        int port = gateway();
        logIn(port);

        assertThat(session(port).getString("whyNoRights")).contains("names 200");
        assertThat(browser.cookies.get("__Host-qonnect")).hasSizeLessThan(2_500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"_claim_names\": {\"groups\": \"src1\"}}", "{\"hasgroups\": true}"})
    void explainsEntrasGroupOverage(String overage) throws IOException {
        provider.changeClaims =
                claims -> claims.mergeIn(new JsonObject(overage)).remove("groups");
        int port = gateway();
        logIn(port);

        assertThat(session(port).getString("whyNoRights")).contains("too many", "app roles");
        assertThat(log.lines).anyMatch(line -> line.contains("too many"));
    }

    @ParameterizedTest
    @CsvSource({
        "aud, api://other, api://other",
        "iss, v1, claim iss is v1",
        "exp, 0, expired",
        "nbf, 120, clocks",
        "nbf, 9999, expires before"
    })
    void saysOnceWhyABearerTokenIsRefusedWithoutQuotingIt(String claim, String value, String reason)
            throws IOException {
        boolean isTime = claim.equals("exp") || claim.equals("nbf");
        String token = provider.sign(provider.claims()
                .put(claim, isTime ? (Object) (now().getEpochSecond() + Long.parseLong(value)) : value));
        int port = gateway();

        Browser.Reply refused = browser.with("Authorization", "Bearer " + token).get(port, "/api/v1/applications");

        assertThat(refused.status()).isEqualTo(401);
        assertThat(refused.body()).contains(reason);
        assertThat(session(port).getString("refusal")).contains(reason);
        assertThat(log.lines).filteredOn(line -> line.contains(reason)).hasSize(1);
        assertThat(log.lines + refused.body()).doesNotContain(token.split("\\.", 0));
    }

    @Test
    void quotesNoClaimOfATokenThatTheProviderHasNotSigned() throws IOException {
        String token = provider.sign(provider.claims().put("iss", "made-up"), FakeProvider.newKey());

        String reply = browser.with("Authorization", "Bearer " + token)
                .get(gateway(), "/api/v1/applications")
                .body();

        assertThat(log.lines + reply).contains("signature").doesNotContain("made-up");
    }

    @Test
    void logsTheProvidersReasonWithoutTheRefreshToken() throws IOException {
        int port = gateway();
        logIn(port);
        String token = provider.refreshTokens.iterator().next();
        provider.tokenEndpoint =
                request -> FakeProvider.refuse(request, 400, "interaction_required", "AADSTS50076 for " + token);
        pass(FakeProvider.LIFETIME);

        assertThat(session(port).getString("refusal")).contains("interaction_required");
        assertThat(log.lines.toString()).contains("AADSTS50076").doesNotContain(token.substring(0, 36));
    }

    @Test
    void warnsOfAnAddressThatIsTrustedWithoutVerification() {
        logIn(replica());
        assertThat(log.lines).noneMatch(line -> line.contains(OidcSettings.REQUIRE_VERIFIED_EMAIL));

        provider.changeClaims = claims -> claims.remove("email_verified");
        logIn(replica());
        assertThat(log.lines).anyMatch(line -> line.contains(OidcSettings.REQUIRE_VERIFIED_EMAIL));
    }

    @ParameterizedTest
    @CsvSource({"profile, access_type=offline", "offline_access, Add offline_access"})
    void advisesOnlyAWayToARefreshTokenThatTheProviderOffers(String scope, String advice) {
        provider.changeDiscovery = discovery -> discovery.put("scopes_supported", JsonArray.of("openid", scope));
        provider.changeTokens = tokens -> tokens.remove("refresh_token");
        logIn(replica());

        assertThat(log.lines).anyMatch(line -> line.contains(advice));
    }

    @Test
    void warnsOfACookieThatNginxWouldRefuse() {
        provider.refreshTokenLength = 2_600;
        logIn(replica());

        assertThat(log.lines).anyMatch(line -> line.contains("proxy_buffer_size"));
    }

    @Test
    void givesUpOnAnOversizedReply() {
        provider.changeTokens = tokens -> tokens.put("padding", "x".repeat(2_000_000));

        assertThat(logIn(replica()).status()).isEqualTo(503);
        assertThat(log.lines).anyMatch(line -> line.contains("more than 1048576 bytes"));
    }
}
