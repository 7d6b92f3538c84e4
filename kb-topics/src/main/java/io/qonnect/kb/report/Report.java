package io.qonnect.kb.report;

import io.qonnect.kb.cluster.ServedApi;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An agent's observation of its cluster, as a record of the topic {@code reports.<cluster>}. Exactly one of the bodies
 * {@code heartbeat}, {@code component}, {@code node}, {@code links} and {@code network} is set. The cluster is
 * identified by the topic's name, never by the record's content.
 *
 * @param incarnation random id of the agent process that wrote the report
 * @param sequence increasing position among all records of that incarnation, across all keys; records that could not be
 *     sent leave gaps
 * @param heartbeat key {@code heartbeat}
 * @param component key {@code component/<ns>/<application>/<component>}
 * @param node key {@code node/<name>}
 * @param links key {@code links/<ns>/<application>}
 * @param network key {@code network}
 * @param api key {@code api}; written when an agent starts and when the served API changes. This field does not count
 *     as a body and is sent together with a heartbeat, because older versions of Streams reject a report that has no
 *     body known to them
 * @param expiring key {@code expiring}: all claims that the agent keeps as a safety net; written when they change. Like {@code api}, this field is sent together with a heartbeat
 */
public record Report(
        String incarnation,
        long sequence,
        @Nullable Heartbeat heartbeat,
        @Nullable ComponentReport component,
        @Nullable NodeReport node,
        @Nullable LinkReport links,
        @Nullable NetworkReport network,
        @Nullable ServedApi api,
        @Nullable List<ExpiringClaim> expiring) {
    public static final String HEARTBEAT_KEY = "heartbeat";

    /**
     * Prefix of the keys of component reports. A tombstone means that the component has been gone for so long that its
     * report is no longer needed.
     */
    public static final String COMPONENT_KEY = "component/";

    /** Prefix of the keys of node reports, followed by the node's name. */
    public static final String NODE_KEY = "node/";

    /**
     * Prefix of the keys of {@link LinkReport}s, followed by the application. A tombstone means that the application
     * has no cross-cluster routes in the cluster any more.
     */
    public static final String LINKS_KEY = "links/";

    public static final String NETWORK_KEY = "network";

    public static final String API_KEY = "api";

    public static final String EXPIRING_KEY = "expiring";

    public static Report of(String incarnation, long sequence, Heartbeat body) {
        return new Report(incarnation, sequence, body, null, null, null, null, null, null);
    }

    public static Report of(String incarnation, long sequence, ComponentReport body) {
        return new Report(incarnation, sequence, null, body, null, null, null, null, null);
    }

    public static Report of(String incarnation, long sequence, NodeReport body) {
        return new Report(incarnation, sequence, null, null, body, null, null, null, null);
    }

    public static Report of(String incarnation, long sequence, LinkReport body) {
        return new Report(incarnation, sequence, null, null, null, body, null, null, null);
    }

    public static Report of(String incarnation, long sequence, NetworkReport body) {
        return new Report(incarnation, sequence, null, null, null, null, body, null, null);
    }

    public static Report of(String incarnation, long sequence, Heartbeat body, ServedApi api) {
        return new Report(incarnation, sequence, body, null, null, null, null, api, null);
    }

    public static Report of(String incarnation, long sequence, Heartbeat body, List<ExpiringClaim> expiring) {
        return new Report(incarnation, sequence, body, null, null, null, null, null, List.copyOf(expiring));
    }

    public Report withHeartbeat(Heartbeat body) {
        return new Report(incarnation, sequence, body, component, node, links, network, api, expiring);
    }
}
