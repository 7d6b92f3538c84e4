package io.qonnect.kb.report;

import io.qonnect.kb.cluster.ServedApi;
import org.jspecify.annotations.Nullable;

/**
 * Value of {@code reports.<cluster>}. Exactly one of its bodies is set. Which cluster it belongs to is the topic's name,
 * never its content.
 *
 * @param incarnation random id of the agent process that wrote it
 * @param sequence position among all records of that incarnation, over all keys; rises, and what could not be
 *     sent leaves a gap
 * @param heartbeat key {@code heartbeat}
 * @param component key {@code component/<ns>/<application>/<component>}
 * @param node key {@code node/<name>}
 * @param links key {@code links/<ns>/<application>}
 * @param network key {@code network}
 * @param api key {@code api}; written when an agent starts and when it changes. It is no body, but accompanies a
 *     heartbeat, because older Streams refuse a report that has none of the bodies they know
 */
public record Report(
        String incarnation,
        long sequence,
        @Nullable Heartbeat heartbeat,
        @Nullable ComponentReport component,
        @Nullable NodeReport node,
        @Nullable LinkReport links,
        @Nullable NetworkReport network,
        @Nullable ServedApi api) {
    public static final String HEARTBEAT_KEY = "heartbeat";

    /** The component follows. A tombstone says that it has been gone for so long that nobody asks. */
    public static final String COMPONENT_KEY = "component/";

    /** The node's name follows. */
    public static final String NODE_KEY = "node/";

    /** The application follows. A tombstone says that it has no links in the cluster any more. */
    public static final String LINKS_KEY = "links/";

    public static final String NETWORK_KEY = "network";

    public static final String API_KEY = "api";

    public static Report of(String incarnation, long sequence, Heartbeat body) {
        return new Report(incarnation, sequence, body, null, null, null, null, null);
    }

    public static Report of(String incarnation, long sequence, ComponentReport body) {
        return new Report(incarnation, sequence, null, body, null, null, null, null);
    }

    public static Report of(String incarnation, long sequence, NodeReport body) {
        return new Report(incarnation, sequence, null, null, body, null, null, null);
    }

    public static Report of(String incarnation, long sequence, LinkReport body) {
        return new Report(incarnation, sequence, null, null, null, body, null, null);
    }

    public static Report of(String incarnation, long sequence, NetworkReport body) {
        return new Report(incarnation, sequence, null, null, null, null, body, null);
    }

    public static Report of(String incarnation, long sequence, Heartbeat body, ServedApi api) {
        return new Report(incarnation, sequence, body, null, null, null, null, api);
    }
}
