package io.qonnect.it.secured;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.qonnect.gateway.Gateway;
import io.qonnect.gateway.vertx.login.LoginFactory;
import io.qonnect.it.testbed.NeedsTools;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.testbed.access.KafkaUsers;
import io.qonnect.testbed.federation.TestbedClusterSpec;
import io.qonnect.testbed.kafka.FederationTopicInitializer;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.PortAllocator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a complete login with Dex, with the settings of the recipe in docs/tasks/single-sign-on.md#recipes-for-providers. */
@NeedsTools
@Tag("slow")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class DexLoginIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final String address = "127.0.0.1:" + PortAllocator.free();
    private final String url = "http://" + address;

    @TempDir
    Path folder;

    @Test
    void logsInRenewsAndLogsOut() throws Exception {
        try (Dex dex = new Dex(url, folder);
                SecuredFederation federation = new SecuredFederation(folder)) {
            FederationTopicInitializer.prepare(
                    federation.users.access(federation.broker.bootstrapServers(), KafkaUsers.ADMIN),
                    List.of(new TestbedClusterSpec(
                                    SecuredFederation.CLUSTER, Tier.edge, TestbedClusterSpec.Profile.energy)
                            .registration()));
            try (Gateway gateway = federation.startGateway(settings(dex))) {
                dex.setGroups("shop", "canteen");
                GatewayUser browser = logIn(dex);
                assertThat(browser.read(gateway, "/session").path("user").asText())
                        .isEqualTo("developer@example.org");
                assertThat(browser.status(gateway, "GET", "/applications")).isEqualTo(200);
                assertThat(browser.publish(gateway, "bank")).isEqualTo(403);
                assertThat(GatewayUser.withToken(dex.idToken()).status(gateway, "GET", "/applications"))
                        .isEqualTo(200);

                // Dex's ID tokens last a day, so only a renewal can bring the new groups
                dex.setGroups("canteen");
                assertThat(awaitSession(gateway, browser, "whyNoRights")).contains("canteen");
                dex.setGroups("shop");
                await().atMost(PATIENCE).until(() -> browser.status(gateway, "GET", "/applications") == 200);

                // Dex keeps one refresh token for each user and client, so a second login ends the first session
                GatewayUser second = logIn(dex);
                assertThat(awaitSession(gateway, browser, "refusal")).contains("invalid_request");

                GatewayUser copied = second.copy();
                assertThat(second.send("POST", url + "/auth/logout", "text/plain", "")
                                .statusCode())
                        .isEqualTo(204);
                assertThat(second.status(gateway, "GET", "/applications")).isEqualTo(401);
                assertThat(copied.status(gateway, "GET", "/applications")).isEqualTo(401);
            }
        }
    }

    private GatewayUser logIn(Dex dex) {
        GatewayUser browser = new GatewayUser();
        String page = browser.get(url + "/auth/login?next=/clusters")
                .headers()
                .firstValue("Location")
                .orElseThrow();
        assertThat(browser.get(dex.logIn(browser, page)).headers().firstValue("Location"))
                .contains(url + "/clusters");
        return browser;
    }

    private static String awaitSession(Gateway gateway, GatewayUser browser, String field) {
        return await().atMost(PATIENCE)
                .until(() -> browser.read(gateway, "/session").path(field).asText(), text -> !text.isEmpty());
    }

    private Map<String, String> settings(Dex dex) {
        return Map.ofEntries(
                Map.entry("QONNECT_GATEWAY_ADDRESS", address),
                Map.entry(LoginFactory.LOGIN, "oidc"),
                Map.entry(LoginFactory.URL, url),
                Map.entry("QONNECT_GATEWAY_OIDC_ISSUER", dex.issuer),
                Map.entry("QONNECT_GATEWAY_OIDC_CLIENT_ID", "qonnect"),
                Map.entry("QONNECT_GATEWAY_OIDC_CLIENT_SECRET_FILE", file("client-secret", dex.clientSecret)),
                Map.entry("QONNECT_GATEWAY_OIDC_SCOPES", "profile email groups offline_access"),
                Map.entry("QONNECT_GATEWAY_OIDC_REQUIRE_VERIFIED_EMAIL", "true"),
                Map.entry("QONNECT_GATEWAY_OIDC_RENEW_AFTER", "10s"),
                Map.entry(
                        "QONNECT_GATEWAY_COOKIE_KEY_FILE",
                        file("cookie-key", UUID.randomUUID().toString())),
                Map.entry(
                        "QONNECT_GATEWAY_GRANTS_FILE",
                        file("grants.yaml", "grants: [{groups: [shop], change: [shop]}]")));
    }

    private String file(String name, String text) {
        Folders.write(folder.resolve(name), text);
        return folder.resolve(name).toString();
    }
}
