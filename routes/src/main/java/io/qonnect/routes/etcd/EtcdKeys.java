package io.qonnect.routes.etcd;

import io.etcd.jetcd.ByteSequence;
import io.qonnect.connections.etcd.LeaderElectionKeys;
import io.qonnect.kb.name.DnsLabel;
import java.nio.charset.StandardCharsets;

/**
 * The etcd keys of an installation, as defined by {@link LeaderElectionKeys}, in the form that the etcd client takes.
 *
 * @param systemId id of the installation; a DNS label
 */
record EtcdKeys(String systemId) {
    EtcdKeys {
        DnsLabel.require("system id", systemId);
    }

    ByteSequence leader() {
        return bytes(LeaderElectionKeys.leader(systemId));
    }

    ByteSequence base() {
        return bytes(LeaderElectionKeys.base(systemId));
    }

    ByteSequence standby(String name) {
        return bytes(LeaderElectionKeys.standbys(systemId) + name);
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
