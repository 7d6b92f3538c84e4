package io.qonnect.testbed.sim;

import io.qonnect.testbed.kubernetes.Credentials;
import io.qonnect.testbed.kubernetes.PodBehaviour;
import io.qonnect.testbed.sim.api.AuditLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Configuration of a process with simulated clusters.
 *
 * @param controlPort port of the control endpoint
 * @param controlToken bearer token for the control endpoint
 * @param certificateFile file for the certificate that clients are to trust
 * @param clusters the clusters
 * @param startMinMillis shortest start time of a pod, ms
 * @param startMaxMillis longest start time of a pod, ms
 * @param stopMillis stop time of a pod, ms
 */
public record SimClusterProcessConfig(
        int controlPort,
        String controlToken,
        String certificateFile,
        List<Member> clusters,
        long startMinMillis,
        long startMaxMillis,
        long stopMillis) {
    /**
     * The configuration of one simulated cluster.
     *
     * @param agentToken the agent's token, one of {@code tokens}
     * @param auditLog file that logs the writes of the agent; null = none
     */
    public record Member(
            String name,
            int port,
            Set<String> tokens,
            String agentToken,
            @Nullable String auditLog) {
        @Nullable
        AuditLog audit() {
            return auditLog == null
                    ? null
                    : new AuditLog(Path.of(auditLog), Credentials.User.AGENT.userName(), agentToken);
        }
    }

    PodBehaviour pods() {
        return new PodBehaviour(
                Duration.ofMillis(startMinMillis), Duration.ofMillis(startMaxMillis), Duration.ofMillis(stopMillis));
    }
}
