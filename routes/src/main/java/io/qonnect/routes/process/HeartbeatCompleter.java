package io.qonnect.routes.process;

import io.qonnect.kb.report.Heartbeat;
import io.qonnect.planner.lead.LeadInput;
import java.util.HashMap;
import java.util.Map;

/** Restores the fields that quiet agents do not repeat, so that the rest of the lead sees whole heartbeats. Not thread safe. */
final class HeartbeatCompleter {
    private final Map<String, Heartbeat> last = new HashMap<>();

    LeadInput complete(LeadInput input) {
        if (input instanceof LeadInput.ReportRead read && read.report().heartbeat() != null) {
            Heartbeat whole = last.merge(read.cluster(), read.report().heartbeat(), Heartbeat::complete);
            return new LeadInput.ReportRead(
                    read.cluster(), read.report().withHeartbeat(whole), read.old(), read.appendedAt());
        }
        return input;
    }
}
