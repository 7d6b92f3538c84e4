package io.qonnect.it.secured;

import static org.assertj.core.api.Assertions.assertThat;

import io.qonnect.testbed.process.ChildProcess;
import io.qonnect.testbed.process.ChildProcessSpec;
import io.qonnect.testbed.process.Folders;
import io.qonnect.testbed.process.HttpProbe;
import io.qonnect.testbed.process.PortAllocator;
import io.qonnect.testbed.process.ReadinessWaiter;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Dex's server on loopback, built with Go from {@code src/test/go/dex}. Its one user is developer@example.org. */
final class Dex implements AutoCloseable {
    private static final String FORM = "application/x-www-form-urlencoded";

    /** The client secret, which contains characters that a client must encode. */
    final String clientSecret = UUID.randomUUID() + "+%";

    final String issuer;
    private final String password = UUID.randomUUID().toString();
    private final String callback;
    private final Path groups;
    private final ChildProcess process;

    Dex(String gatewayUrl, Path folder) throws IOException, InterruptedException {
        String program = folder.resolve("dex").toString();
        go("build", "-mod=readonly", "-o", program, ".");
        String module = go("list", "-m", "-f", "{{.Dir}}", "github.com/dexidp/dex");
        int port = PortAllocator.free();
        issuer = "http://127.0.0.1:" + port + "/dex";
        callback = gatewayUrl + "/auth/callback";
        groups = folder.resolve("groups");
        process = ChildProcess.start(new ChildProcessSpec(
                "dex",
                List.of(
                        program,
                        "-port=" + port,
                        "-callback=" + callback,
                        "-groups=" + groups,
                        "-web=" + module + "/web"),
                Map.of("USER_PASSWORD", password, "CLIENT_SECRET", clientSecret),
                folder.resolve("dex.log"),
                false));
        ReadinessWaiter.awaitOrKill(
                process,
                Duration.ofMinutes(2),
                () -> HttpProbe.answers(issuer + "/.well-known/openid-configuration", "token_endpoint"));
    }

    private static String go(String... arguments) throws IOException, InterruptedException {
        Process go = new ProcessBuilder(
                        Stream.concat(Stream.of("go"), Stream.of(arguments)).toList())
                .directory(Path.of("src/test/go/dex").toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(go.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(go.waitFor()).as("the exit code of go %s", arguments[0]).isZero();
        return output.strip();
    }

    /** Sets the user's groups in the directory behind Dex. */
    void setGroups(String... names) {
        Folders.write(groups, String.join(" ", names));
    }

    /** Fills in the form of a login page, and returns the address at the gateway to which Dex sends the browser. */
    String logIn(GatewayUser browser, String page) {
        String form = redirect(browser.get(page));
        return redirect(
                browser.get(redirect(browser.send("POST", form, FORM, "login=developer&password=" + password))));
    }

    private static String redirect(HttpResponse<String> reply) {
        assertThat(reply.statusCode()).as(reply.body()).isIn(302, 303);
        return reply.uri()
                .resolve(reply.headers().firstValue("Location").orElseThrow())
                .toString();
    }

    /** Returns an ID token of the user, as a command-line client gets it. */
    String idToken() {
        GatewayUser client = new GatewayUser();
        String common = "client_id=qonnect&redirect_uri=" + callback;
        String back = logIn(client, issuer + "/auth?response_type=code&scope=openid+email+groups&state=cli&" + common);
        String form = "grant_type=authorization_code&" + common + "&client_secret="
                + URLEncoder.encode(clientSecret, StandardCharsets.UTF_8) + "&"
                + URI.create(back).getRawQuery();
        return GatewayUser.json(client.send("POST", issuer + "/token", FORM, form))
                .path("id_token")
                .asText();
    }

    @Override
    public void close() {
        process.close();
    }
}
