package io.qonnect.cli.remote;

import com.fasterxml.jackson.core.JsonParser;
import io.qonnect.cli.console.Terminal;
import io.qonnect.client.RequestFailed;
import io.qonnect.kb.problem.SafeText;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Uses the API of a gateway as a user, and renews the user's token when the gateway refuses it. */
public final class GatewayClient {
    private static final String API = "/api/v1";
    private static final String STREAM_TYPE = "application/x-ndjson";

    /** How often a request is sent again while the gateway is too busy to take it. */
    private static final int BUSY_RETRIES = 3;

    private static final long BUSY_PAUSE_MILLIS = 1_000;

    private final GatewayHttpClient http;
    private final TokenSource tokens;
    private final @Nullable String context;

    GatewayClient(GatewayHttpClient http, TokenSource tokens, @Nullable String context) {
        this.http = http;
        this.tokens = tokens;
        this.context = context;
    }

    public GatewayAddress address() {
        return http.address();
    }

    /** Returns the name of the saved login; empty = the environment names the gateway. */
    public Optional<String> context() {
        return Optional.ofNullable(context);
    }

    /** Returns the reply to a GET below the API's root; empty = its status is 404. */
    public Optional<GatewayReply> find(String path) {
        try {
            GatewayReply reply = GatewayHttpClient.read(send(path, null));
            if (reply.status() != 200 && !(reply.status() == 404 && reply.isOwnRefusal())) {
                throw refusal(reply);
            }
            return Optional.of(reply).filter(found -> found.status() == 200);
        } catch (IOException e) {
            throw http.unreachable(e);
        }
    }

    /** Returns the reply to a GET below the API's root. */
    public GatewayReply get(String path) {
        return find(path).orElseThrow(() -> tooOld(address()));
    }

    /** Returns who the user is now. The gateway answers this with status 200 even if it refuses the token. */
    public GatewayReply session() {
        GatewayReply session = get("/session");
        if (session.field("user").isEmpty() && tokens.renew()) {
            session = get("/session");
        }
        if (session.field("user").isEmpty()) {
            throw notLoggedIn(session);
        }
        return session;
    }

    /**
     * Runs a command in the gateway, passes its output on as it arrives, and returns its exit code. The gateway ends the command when this process ends.
     *
     * @param document the application that {@code -f -} stands for
     */
    public int run(
            List<String> arguments, @Nullable String document, Terminal terminal, PrintWriter out, PrintWriter err) {
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("arguments", arguments);
        request.put(
                "terminal",
                Map.of(
                        "program",
                        terminal.program(),
                        "columns",
                        terminal.columns(),
                        "outColours",
                        terminal.outColours(),
                        "errColours",
                        terminal.errColours(),
                        "errInteractive",
                        terminal.errInteractive()));
        if (document != null) {
            request.put("document", document);
        }
        try {
            HttpURLConnection connection = send("/commands", FlatJson.write(request));
            try {
                if (connection.getResponseCode() != 200
                        || !String.valueOf(connection.getContentType()).startsWith(STREAM_TYPE)) {
                    throw commandRefusal(GatewayHttpClient.read(connection));
                }
                return copyOutput(FlatJson.parser(connection.getInputStream()), out, err);
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            throw brokenOff(
                    e instanceof SocketTimeoutException ? "has stopped answering" : "has closed the connection");
        }
    }

    private static int copyOutput(JsonParser frames, PrintWriter out, PrintWriter err) throws IOException {
        while (true) {
            Map<String, String> frame = FlatJson.next(frames).orElseThrow(EOFException::new);
            print(out, frame.get("out"));
            print(err, frame.get("err"));
            String exit = frame.getOrDefault("exit", "");
            if (exit.matches("[0-9]{1,3}")) {
                return Integer.parseInt(exit);
            }
        }
    }

    private static void print(PrintWriter writer, @Nullable String text) {
        if (text != null) {
            writer.print(text);
            writer.flush();
        }
    }

    /** Sends a request. It is sent again only after a status with which the gateway says that it has done nothing. */
    private HttpURLConnection send(String path, byte @Nullable [] body) throws IOException {
        boolean renewed = false;
        int retries = 0;
        while (true) {
            HttpURLConnection connection = http.send(API + path, tokens.token(), body);
            if (connection.getResponseCode() == 401 && !renewed && tokens.renew()) {
                renewed = true;
            } else if (connection.getResponseCode() == 429 && retries++ < BUSY_RETRIES) {
                pause();
            } else {
                return connection;
            }
            connection.disconnect();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(BUSY_PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RequestFailed.notAccepted("The command was interrupted before the gateway took it.");
        }
    }

    private RequestFailed commandRefusal(GatewayReply reply) {
        if (reply.status() == 404 && reply.isOwnRefusal()) {
            return tooOld(address());
        }
        // a proxy gives these statuses also after it has passed the request on
        return reply.status() == 502 || reply.status() == 504
                ? brokenOff("does not answer its proxy (status " + reply.status() + ")")
                : refusal(reply);
    }

    private RequestFailed refusal(GatewayReply reply) {
        if (reply.status() == 401 && reply.isOwnRefusal()) {
            // the detail of the refusal also has advice for other clients of the API, and the session has the reason
            // alone
            return notLoggedIn(http.get(API + "/session", tokens.token()));
        }
        return RequestFailed.notAccepted(address() + " refuses the request. " + reply.detail());
    }

    private RequestFailed notLoggedIn(GatewayReply session) {
        return RequestFailed.notAccepted("The gateway " + address()
                + (tokens.token() == null
                        ? " needs a token. "
                        : " does not accept your token. " + whyRefused(session) + " ")
                + tokens.remedy());
    }

    /** Returns why a gateway has refused the token with which it was asked for the session. */
    public static String whyRefused(GatewayReply session) {
        return SafeText.plain(
                session.field("refusal").orElse("The token is wrong, has expired, or is meant for another audience."),
                2_000);
    }

    public static RequestFailed tooOld(GatewayAddress address) {
        return RequestFailed.notAccepted("The gateway " + address
                + " is of a release that runs no commands. Upgrade it, or use --bootstrap-servers.");
    }

    private RequestFailed brokenOff(String what) {
        return RequestFailed.unknown("The gateway " + address() + " " + what
                + " before the command ended. A change may have been made; look before you run the command again.");
    }
}
