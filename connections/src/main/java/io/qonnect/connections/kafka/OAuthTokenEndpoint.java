package io.qonnect.connections.kafka;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;

/** Allows Kafka's clients to use the OAuth token server in their settings, and checks whether that server is up. */
final class OAuthTokenEndpoint {
    private static final String URL = "sasl.oauthbearer.token.endpoint.url";

    /** Prefix of JVM properties that list the URLs and files which Kafka's OAuth clients may use. */
    private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.";

    private static final int MILLIS = 5_000;

    private OAuthTokenEndpoint() {}

    /**
     * Adds the URLs and files that the settings name to Kafka's allow lists, since the author of the file intends them
     * to be used.
     */
    static void allow(Map<String, String> settings) {
        allow(settings, "url");
        allow(settings, "file");
    }

    private static void allow(Map<String, String> settings, String kind) {
        String property = ALLOWED + kind + "s";
        TreeSet<String> allowed = new TreeSet<>();
        settings.forEach((name, value) -> {
            if (name.startsWith("sasl.oauthbearer.") && name.endsWith("." + kind)) {
                allowed.add(value);
            }
        });
        if (!allowed.isEmpty()) {
            Arrays.stream(System.getProperty(property, "").split(",", -1))
                    .map(String::strip)
                    .filter(listed -> !listed.isEmpty())
                    .forEach(allowed::add);
            System.setProperty(property, allowed.stream().collect(Collectors.joining(",")));
        }
    }

    static boolean isConfigured(Map<String, String> settings) {
        return settings.getOrDefault(URL, "").startsWith("http");
    }

    /**
     * Returns why the server is unavailable; empty when it answers. Even a rejection counts as an answer, as the
     * request has no credentials.
     */
    static Optional<String> unavailableReason(Map<String, String> settings) {
        String url = settings.getOrDefault(URL, "");
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection();
            connection.setConnectTimeout(MILLIS);
            connection.setReadTimeout(MILLIS);
            try {
                int status = connection.getResponseCode();
                return status < HttpURLConnection.HTTP_INTERNAL_ERROR
                        ? Optional.empty()
                        : Optional.of(url + " answers with status " + status);
            } finally {
                connection.disconnect();
            }
        } catch (SSLException answered) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException silent) {
            return Optional.of(url + " does not answer (" + AuthFailureExplainer.reason(silent) + ")");
        }
    }
}
