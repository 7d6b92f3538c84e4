package io.qonnect.kb.topic;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code group.instance.id} of a Streams instance, from which {@code qonnect doctor} learns the version of every
 * running instance. The client id cannot serve this purpose: Kafka keeps the old client id when an instance restarts
 * without changing its name.
 *
 * @param version empty if the instance is too old to state it
 */
public record StreamsInstanceId(String name, String version) {
    private static final Pattern MEMBER = Pattern.compile("(.+?)(?:-v(\\d+\\.\\d+\\.\\d+.*))?-\\d+");

    /** Reads the id of a group member, to which Kafka Streams has appended the number of a thread. */
    public static Optional<StreamsInstanceId> ofMember(String id) {
        Matcher parts = MEMBER.matcher(id);
        return parts.matches()
                ? Optional.of(new StreamsInstanceId(parts.group(1), Objects.requireNonNullElse(parts.group(2), "")))
                : Optional.empty();
    }

    /** Returns the value to configure as {@code group.instance.id}. */
    public String text() {
        return name + "-v" + version;
    }
}
