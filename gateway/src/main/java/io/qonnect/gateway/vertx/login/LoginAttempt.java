package io.qonnect.gateway.vertx.login;

import io.vertx.ext.web.RoutingContext;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One login of a browser at the OpenID provider. Only that browser holds the verifier, in a cookie, so no other browser
 * can finish the login. Each attempt has its own cookie, because several tabs may log in at once.
 *
 * @param verifier the secret of PKCE, from which state and nonce are derived
 * @param next the path in the console to which the browser returns
 */
record LoginAttempt(String verifier, String next) {
    static final Duration LIFETIME = Duration.ofMinutes(10);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int STATE_LENGTH = 22;
    private static final Pattern STATE = Pattern.compile("[\\w-]{" + STATE_LENGTH + "}");
    /**
     * Matches a path on this gateway that is safe to redirect to. The pattern rejects a leading // or /\\, which
     * browsers read as the start of another host. It also rejects tabs and line breaks, which browsers strip from a
     * URL.
     */
    private static final Pattern OWN_PATH = Pattern.compile("/(?![/\\\\]|auth/)[!-~]{0,1000}");

    LoginAttempt {
        next = OWN_PATH.matcher(next).matches() ? next : "/";
    }

    static String newVerifier() {
        byte[] random = new byte[32];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    static LoginAttempt begin(RoutingContext request, boolean https) {
        LoginAttempt attempt = new LoginAttempt(
                newVerifier(),
                request.queryParams().contains("next") ? request.queryParams().get("next") : "/");
        cookie(attempt.state(), https)
                .write(request, attempt.verifier() + "." + URLEncoder.encode(attempt.next(), StandardCharsets.UTF_8));
        return attempt;
    }

    /**
     * Returns the login attempt that a callback's {@code state} parameter identifies, and removes the attempt's cookie.
     * Returns empty unless this browser began the attempt.
     */
    static Optional<LoginAttempt> finish(RoutingContext request, boolean https) {
        String state = request.queryParams().get("state");
        if (state == null || !STATE.matcher(state).matches()) {
            return Optional.empty();
        }
        BrowserCookie cookie = cookie(state, https);
        Optional<String> kept = cookie.read(request);
        cookie.remove(request);
        return kept.flatMap(LoginAttempt::parse)
                .filter(attempt -> attempt.state().equals(state));
    }

    private static Optional<LoginAttempt> parse(String cookie) {
        String[] parts = cookie.split("\\.", 2);
        try {
            return Optional.of(new LoginAttempt(
                    parts[0], parts.length < 2 ? "/" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static BrowserCookie cookie(String state, boolean https) {
        return new BrowserCookie("qonnect-login-" + state, https, LIFETIME);
    }

    String state() {
        return Digests.text("state " + verifier).substring(0, STATE_LENGTH);
    }

    String nonce() {
        return Digests.text("nonce " + verifier);
    }
}
