package io.qonnect.kb.link;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.kb.name.HostAndPort;
import java.util.List;

/**
 * Record of the topic {@code commands.<cluster>} with the key {@code peers}: the targets to which this cluster's agent
 * measures the connection time. A target is another agent, or an address that an application names.
 *
 * @param withoutDriver whether the cluster has no connectivity driver, so that its agent only measures addresses
 */
public record ProbePeers(
        List<Peer> peers,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean withoutDriver) {
    public static final String KEY = "peers";

    public ProbePeers {
        peers = peers == null ? List.of() : List.copyOf(peers);
    }

    /**
     * The probe port of another agent, reached by the same route as the calls of applications.
     *
     * @param way the kind of route, such as {@code node ports}
     * @param gateway whether the address is that of a mesh's gateway, which accepts the connection but, unlike an
     *     agent, does not reply with a cluster name
     */
    public record Peer(
            String cluster,
            String way,
            String address,
            int port,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean gateway) {

        /**
         * Returns the probe target for a {@code host:port} that an application calls, such as its broker. The field
         * {@code cluster} holds that address instead of a cluster name.
         */
        public static Peer at(String address) {
            return new Peer(address, "a direct connection", HostAndPort.host(address), HostAndPort.port(address), true);
        }

        /**
         * Whether this target is a server that an application calls, rather than another cluster. For such a target,
         * {@code cluster} holds a {@code host:port}.
         */
        public boolean namedByApplication() {
            return HostAndPort.is(cluster);
        }
    }
}
