package io.qonnect.gateway.vertx.login;

import io.qonnect.connections.EnvironmentReader;
import io.qonnect.connections.PemLoader;
import io.qonnect.connections.TextFileReader;
import io.qonnect.kb.quantity.DurationParser;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The environment variables of the logins. Each method adds what is wrong with a variable to the list of problems. */
final class LoginSettings {
    /** The length below which a token or key could be guessed. {@code openssl rand -hex 16} prints 32 characters. */
    static final int MIN_SECRET_LENGTH = 32;

    private static final int TIMEOUT_MILLIS = 10_000;
    private static final Pattern PROXY = Pattern.compile("http://([A-Za-z0-9.-]+):([0-9]{1,5})/?");

    private final Map<String, String> environment;
    private final List<String> problems;
    private final EnvironmentReader reader;

    LoginSettings(Map<String, String> environment, List<String> problems) {
        this.environment = environment;
        this.problems = problems;
        reader = new EnvironmentReader(environment, problems);
    }

    void addProblem(String problem) {
        problems.add(problem);
    }

    Optional<String> optional(String variable) {
        return reader.optional(variable);
    }

    /**
     * Returns the value of a variable, and adds a problem if the variable is not set.
     *
     * @param meaning describes the expected value; the problem message puts it after the words "it must be"
     */
    Optional<String> required(String variable, String meaning) {
        return reader.required(variable, meaning);
    }

    /** Returns the parsed value of a variable, and adds a problem if the parser returns empty. */
    <T> Optional<T> parse(String variable, String meaning, Function<String, Optional<T>> parser) {
        return reader.parse(variable, meaning, parser);
    }

    boolean flag(String variable) {
        return parse(
                        variable,
                        "true or false",
                        text -> Optional.ofNullable(
                                Map.of("true", true, "false", false).get(text)))
                .orElse(false);
    }

    Optional<Duration> duration(String variable) {
        return parse(
                variable,
                "a time of 10s or more, such as 5m or 12h",
                text -> DurationParser.parse(text).value().filter(time -> time.toSeconds() >= 10));
    }

    /** Returns the HTTP proxy that a variable names. The problem does not quote the value, which may have a password. */
    Optional<ProxyOptions> proxy(String variable) {
        return optional(variable).flatMap(text -> {
            Matcher url = PROXY.matcher(text);
            if (!url.matches() || Integer.parseInt(url.group(2)) > 65_535) {
                addProblem(variable + " must be an address like http://HOST:PORT, without user and password.");
                return Optional.empty();
            }
            return Optional.of(new ProxyOptions().setHost(url.group(1)).setPort(Integer.parseInt(url.group(2))));
        });
    }

    /** Returns the text of the file that a variable names, without the white space around it. */
    Optional<String> fileText(String variable) {
        return optional(variable).flatMap(file -> {
            try {
                return Optional.of(TextFileReader.read(Path.of(file), StandardCharsets.UTF_8)
                        .strip());
            } catch (IOException | InvalidPathException unreadable) {
                // the message omits the path, because users may have pasted the secret in its place
                addProblem(variable + " names no file that can be read ("
                        + unreadable.getClass().getSimpleName() + "). Check the path and its permissions.");
                return Optional.empty();
            }
        });
    }

    /** Returns a secret that the operator has generated, from the file that a variable names. */
    Optional<String> secret(String variable) {
        String advice = "a file with at least " + MIN_SECRET_LENGTH
                + " random characters, as `openssl rand -hex 32` prints them";
        Optional<String> secret = required(variable, "the path of " + advice).flatMap(file -> fileText(variable));
        if (secret.isPresent() && secret.get().length() < MIN_SECRET_LENGTH) {
            addProblem(variable + " names a file whose text is too short; it must name " + advice + ".");
            return Optional.empty();
        }
        return secret;
    }

    /** Returns these settings with values for the variables that are not set. */
    LoginSettings withDefaults(Map<String, String> defaults) {
        Map<String, String> all = new HashMap<>(environment);
        defaults.forEach(
                (variable, value) -> all.put(variable, optional(variable).orElse(value)));
        return new LoginSettings(all, problems);
    }

    /**
     * Returns the URL in a variable, without a trailing slash. Credentials are sent to it, so it must use HTTPS or a
     * loopback host; otherwise a problem is added.
     */
    Optional<URI> url(String variable) {
        return optional(variable).flatMap(text -> {
            Optional<URI> url = LoopbackHosts.protectedUrl(text.replaceFirst("/+$", ""))
                    .filter(parsed ->
                            parsed.getUserInfo() == null && parsed.getQuery() == null && parsed.getFragment() == null);
            if (url.isEmpty()) {
                addProblem(
                        variable
                                + " must be an address like https://HOST, without user, query and fragment; http:// is allowed for loopback only.");
            }
            return url;
        });
    }

    /**
     * Returns the options of an HTTP client. It trusts the certificates in the file that a variable names, or Java's
     * default ones if the variable is not set.
     */
    HttpClientOptions clientOptions(String certificates) {
        HttpClientOptions options = new HttpClientOptions()
                .setConnectTimeout(TIMEOUT_MILLIS)
                .setReadIdleTimeout(TIMEOUT_MILLIS)
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS)
                // the keep-alive timeout is shorter than the idle timeout, so that the idle timeout cannot close a
                // connection that has just been reused
                .setKeepAliveTimeout(TIMEOUT_MILLIS / 2000);
        fileText(certificates).ifPresent(pem -> {
            try {
                options.setTrustOptions(TrustOptions.wrap(PemLoader.trust(pem.getBytes(StandardCharsets.UTF_8))));
            } catch (IOException | GeneralSecurityException malformed) {
                addProblem(certificates + " must name a file of certificates in PEM: " + malformed.getMessage());
            }
        });
        return options;
    }
}
