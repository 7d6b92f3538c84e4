package io.qonnect.testbed.federation;

import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.testbed.NodeSpec;
import java.util.List;

/** A simulated member cluster: what is declared of it, and its nodes. */
public record MemberSpec(ClusterRegistration registration, List<NodeSpec> nodes) {
    String name() {
        return registration.name();
    }
}
