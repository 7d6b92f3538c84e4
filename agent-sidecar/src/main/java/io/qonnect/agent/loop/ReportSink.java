package io.qonnect.agent.loop;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.LinkReport;
import io.qonnect.kb.report.NetworkReport;
import io.qonnect.kb.report.NodeReport;

/**
 * Receives reports. For each key only the newest report is sent, in the order of the calls, and repeated until it is
 * acknowledged.
 */
public interface ReportSink {
    void heartbeat(Heartbeat heartbeat);

    void component(ComponentReport report);

    /**
     * Deletes a component's record from the report topic, once the component's removal no longer has to be reported.
     */
    void forget(ComponentKey component);

    void node(NodeReport report);

    void links(LinkReport report);

    /** Deletes the record of an application that has no cross-cluster links any more. */
    void forgetLinks(AppKey application);

    void network(NetworkReport report);
}
