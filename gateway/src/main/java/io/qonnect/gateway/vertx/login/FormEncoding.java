package io.qonnect.gateway.vertx.login;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The encoding of queries and forms, {@code application/x-www-form-urlencoded}. */
final class FormEncoding {
    private FormEncoding() {}

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    static String encode(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> encode(field.getKey()) + "=" + encode(field.getValue()))
                .collect(Collectors.joining("&"));
    }

    /** Returns the fields of a query; empty = the query is malformed, or repeats a field. */
    static Optional<Map<String, String>> decode(String query) {
        Map<String, String> fields = new LinkedHashMap<>();
        try {
            for (String field : query.split("&", -1)) {
                int equals = field.indexOf('=');
                if (equals < 1
                        || fields.put(
                                        URLDecoder.decode(field.substring(0, equals), StandardCharsets.UTF_8),
                                        URLDecoder.decode(field.substring(equals + 1), StandardCharsets.UTF_8))
                                != null) {
                    return Optional.empty();
                }
            }
        } catch (IllegalArgumentException brokenEscape) {
            return Optional.empty();
        }
        return Optional.of(fields);
    }
}
