package io.qonnect.kb.topic;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code client.id} of a Streams application. Kafka lists it for each member of the group, so that {@code doctor}
 * sees the version of every running instance.
 *
 * @param instance name of the Streams instance
 * @param group id of the application
 * @param version empty for a version that did not state it
 */
public record StreamsClientId(String instance, String group, String version) {
    /** Reads the client id of a member of the group; empty if the member is no instance of Streams. */
    public static Optional<StreamsClientId> ofMember(String clientId, String group) {
        Matcher parts = Pattern.compile("(.+)-" + Pattern.quote(group) + "(?:-v(.+))?-StreamThread-\\d+-consumer")
                .matcher(clientId);
        return parts.matches()
                ? Optional.of(new StreamsClientId(parts.group(1), group, parts.group(2) == null ? "" : parts.group(2)))
                : Optional.empty();
    }

    /** Returns the value of {@code client.id}, to which Kafka Streams appends the thread and the kind of client. */
    public String text() {
        return instance + "-" + group + "-v" + version;
    }
}
