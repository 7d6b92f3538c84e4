package io.qonnect.agent.link;

import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.ProbePeers;

/** Receives cross-cluster links and the peers to probe, in the thread that reads the command topic. */
public interface ClusterLinkListener {
    /** Called with the newest cross-cluster links of an application; {@link Links#none} for a tombstone. */
    void links(Links links);

    /** Called with the newest list of peers whose network connection is to be probed; an empty list for a tombstone. */
    void peers(ProbePeers peers);
}
