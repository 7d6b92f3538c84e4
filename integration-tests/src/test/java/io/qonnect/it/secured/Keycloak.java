package io.qonnect.it.secured;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.HttpProbe;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A real OpenID provider on loopback, with the realm of {@code login/qonnect-realm.json}. The Maven profile
 * {@code slow} unpacks Keycloak.
 */
final class Keycloak implements AutoCloseable {
    private static final Path HOME = Path.of("target/keycloak/keycloak-26.7.3");
    private static final String FORM = "application/x-www-form-urlencoded";

    /** The client secret, which contains characters that a client must encode. */
    final String clientSecret = UUID.randomUUID() + "+%";

    final String issuer;
    private final String password = UUID.randomUUID().toString();
    private final ChildProcess process;

    Keycloak(String gatewayUrl, Path log) {
        assertThat(HOME).as("Keycloak, which ./mvnw -Pslow unpacks").isDirectory();
        Folders.write(
                HOME.resolve("data/import/qonnect-realm.json"),
                Folders.resource(Keycloak.class, "/login/qonnect-realm.json"));
        int port = PortAllocator.free();
        issuer = "http://127.0.0.1:" + port + "/realms/qonnect";
        process = ChildProcess.start(new ChildProcessSpec(
                "keycloak",
                List.of(
                        HOME.resolve("bin/kc.sh").toAbsolutePath().toString(),
                        "start-dev",
                        "--db=dev-mem",
                        "--import-realm",
                        "--http-host=127.0.0.1",
                        "--http-port=" + port),
                Map.of(
                        "USER_PASSWORD",
                        password,
                        "CLIENT_SECRET",
                        clientSecret,
                        "GATEWAY_URL",
                        gatewayUrl,
                        "JAVA_OPTS_APPEND",
                        "-XX:TieredStopAtLevel=1"),
                log,
                false));
        ReadinessWaiter.awaitOrKill(
                process,
                Duration.ofMinutes(10),
                () -> HttpProbe.answers(issuer + "/.well-known/openid-configuration", "token_endpoint"));
    }

    /** Fills in the form of a login page as the user developer, and returns the address to which Keycloak sends the browser. */
    String logIn(GatewayUser browser, String page) {
        String html = browser.get(page).body();
        Matcher form = Pattern.compile("action=\"([^\"]+)").matcher(html);
        assertThat(form.find()).as(html).isTrue();
        return browser.send(
                        "POST", form.group(1).replace("&amp;", "&"), FORM, "username=developer&password=" + password)
                .headers()
                .firstValue("Location")
                .orElseThrow();
    }

    /** Logs the user developer in at the address of a device code, and consents. */
    void confirmDeviceCode(String address) {
        GatewayUser browser = new GatewayUser();
        String consent = browser.get(logIn(
                        browser,
                        browser.get(address).headers().firstValue("Location").orElse(address)))
                .body();
        Matcher form = Pattern.compile("(?s)action=\"([^\"]+).*name=\"code\" value=\"([^\"]+)")
                .matcher(consent);
        assertThat(form.find()).as(consent).isTrue();
        browser.send(
                "POST",
                URI.create(issuer).resolve(form.group(1).replace("&amp;", "&")).toString(),
                FORM,
                "accept=Yes&code=" + form.group(2));
    }

    /** Returns the access token of a client's own account. */
    String tokenOf(String client) {
        String form = "grant_type=client_credentials&client_id=" + client + "&client_secret="
                + URLEncoder.encode(clientSecret, StandardCharsets.UTF_8);
        return GatewayUser.json(new GatewayUser().send("POST", issuer + "/protocol/openid-connect/token", FORM, form))
                .path("access_token")
                .asText();
    }

    @Override
    public void close() {
        // kc.sh runs the server as a child, which would outlive the script
        ProcessHandle.of(process.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .forEach(ProcessHandle::destroyForcibly);
        process.close();
    }
}
