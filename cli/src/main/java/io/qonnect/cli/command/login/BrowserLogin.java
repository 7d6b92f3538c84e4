package io.qonnect.cli.command.login;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.qonnect.cli.remote.GatewayHttpClient;
import io.qonnect.cli.remote.GatewayReply;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.SafeText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Logs a user in through a browser, which brings the provider's code to a port on the loopback interface. */
final class BrowserLogin {
    /** The time for which the gateway keeps a login open. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final SecureRandom RANDOM = new SecureRandom();

    private final GatewayHttpClient gateway;
    private final String state = randomText();
    private final String verifier = randomText();
    private final CompletableFuture<GatewayReply> result = new CompletableFuture<>();

    BrowserLogin(GatewayHttpClient gateway) {
        this.gateway = gateway;
    }

    /**
     * Returns the gateway's reply with the tokens.
     *
     * @param port 0 = any free one
     * @param browser takes the user to an address
     */
    GatewayReply logIn(int port, Consumer<String> browser) throws InterruptedException {
        HttpServer server = listen(port);
        // each connection has a thread, because browsers open some in advance and send nothing on them
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            server.setExecutor(threads);
            server.createContext("/callback", this::answer);
            server.start();
            browser.accept(gateway.address() + "/auth/cli/login?port="
                    + server.getAddress().getPort() + "&state=" + state + "&challenge=" + challenge());
            return result.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw RequestFailed.notAccepted("No browser has finished the login within " + PATIENCE.toMinutes()
                    + " minutes. If yours runs on another machine, use --device-code.");
        } catch (ExecutionException e) {
            throw (RequestFailed) Objects.requireNonNull(e.getCause());
        } finally {
            server.stop(0);
            threads.shutdownNow();
        }
    }

    private static HttpServer listen(int port) {
        try {
            return HttpServer.create(
                    new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port), 0);
        } catch (IOException e) {
            throw RequestFailed.notAccepted("No port can be opened for the browser at 127.0.0.1: " + e.getMessage()
                    + ". Name another with --port, or use --device-code.");
        }
    }

    /** Answers the browser. A request without the right state changes nothing, since every page and user of this machine can send one. */
    private void answer(HttpExchange exchange) throws IOException {
        Map<String, String> query = query(exchange.getRequestURI());
        if (!MessageDigest.isEqual(bytes(state), bytes(query.getOrDefault("state", "")))) {
            reply(exchange, 400, "This is not the login that the command line waits for.");
            return;
        }
        GatewayReply tokens;
        try {
            tokens = redeem(query);
        } catch (RequestFailed failed) {
            try {
                reply(exchange, 403, String.valueOf(failed.getMessage()));
            } finally {
                result.completeExceptionally(failed);
            }
            return;
        }
        try {
            reply(exchange, 200, "You are logged in to QONNECT. You can close this tab.");
        } finally {
            result.complete(tokens);
        }
    }

    private GatewayReply redeem(Map<String, String> query) {
        if (query.containsKey("error")) {
            throw RequestFailed.notAccepted(
                    "The OpenID provider has not logged you in: " + SafeText.plain(query.get("error")) + ".");
        }
        GatewayReply reply = gateway.post(
                "/auth/cli/code",
                Map.of(
                        "attempt",
                        query.getOrDefault("attempt", ""),
                        "code",
                        query.getOrDefault("code", ""),
                        "verifier",
                        verifier));
        if (reply.status() != 200) {
            throw RequestFailed.notAccepted("The login failed. " + reply.detail());
        }
        return reply;
    }

    private static Map<String, String> query(URI url) {
        return Arrays.stream(Objects.requireNonNullElse(url.getRawQuery(), "").split("&", 0))
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(
                        pair -> pair[0],
                        pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8),
                        (first, second) -> first));
    }

    private static void reply(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            byte[] body = bytes(text + "\n");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private String challenge() {
        try {
            return base64(MessageDigest.getInstance("SHA-256").digest(bytes(verifier)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("Every Java has SHA-256", impossible);
        }
    }

    private static String randomText() {
        byte[] random = new byte[32];
        RANDOM.nextBytes(random);
        return base64(random);
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
