package io.qonnect.cli.command.cluster;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.rights.AgentRbacManifests;
import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.link.ConnectivityDriverType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The instructions that {@code qonnect join} prints for starting a cluster's agent. They pass on the lead's set of
 * timeouts ({@code QONNECT_PROFILE}), because with other timeouts the cluster could be declared lost between two
 * heartbeats.
 */
final class AgentSetupInstructions {
    private AgentSetupInstructions() {}

    /** Returns the launcher's absolute path, so that the command works in any directory. */
    private static String launcher() {
        String path = Path.of(System.getProperty("qonnect.home", ""), "bin", "qonnect-agent")
                .toAbsolutePath()
                .toString();
        return SuggestedCommandFormatter.shellQuote(path);
    }

    /**
     * Returns the instructions, line by line.
     *
     * @param kafkaConfig the client settings that the command line uses for Kafka; null = Kafka needs none
     */
    static List<String> lines(
            String cluster,
            String bootstrap,
            @Nullable String kafkaConfig,
            String profile,
            ConnectivityDriverType driver) {
        String program = SuggestedCommandFormatter.PROGRAM;
        String times = profile.equals("default") ? "" : "QONNECT_PROFILE=" + profile + " ";
        String secret = "kubectl -n " + AgentRbacManifests.NAMESPACE + " get secret " + AgentRbacManifests.TOKEN
                + " -o jsonpath=";
        // pass --kubeconfig to every command: exporting KUBECONFIG would replace the administrator's own credentials in
        // that shell
        String config = "kubectl config --kubeconfig=" + cluster + ".kubeconfig ";
        List<String> lines = new ArrayList<>(List.of(
                "1. Give its agent the rights it needs, with the kubeconfig of an administrator of " + cluster + ":",
                "  " + program + " rbac"
                        + (driver == ConnectivityDriverType.VALUES ? "" : " --connectivity " + driver.id())
                        + " | kubectl apply -f -",
                "2. Make a kubeconfig that has these rights only:",
                "  SERVER=$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')",
                "  " + secret + "'{.data.ca\\.crt}' | base64 -d > " + cluster + "-ca.crt",
                "  TOKEN=$(" + secret + "'{.data.token}' | base64 -d)",
                "  (umask 077; touch " + cluster + ".kubeconfig)",
                "  " + config + "set-cluster " + cluster + " --server=\"$SERVER\" --embed-certs"
                        + " --certificate-authority=" + cluster + "-ca.crt",
                "  " + config + "set-credentials " + AgentRbacManifests.NAME + " --token=\"$TOKEN\"",
                "  " + config + "set-context " + cluster + " --cluster=" + cluster + " --user="
                        + AgentRbacManifests.NAME,
                "  " + config + "use-context " + cluster));
        String kafkaConfigVariable = "";
        if (kafkaConfig != null) {
            kafkaConfigVariable = " " + KafkaConnectionSettings.FILE + "=$PWD/" + cluster + ".properties";
            lines.add("3. Write " + cluster + ".properties: Kafka client settings as in " + kafkaConfig
                    + ", but with a user of the agent's own, whose rights `" + program + " acls agent " + cluster
                    + "` prints.");
        }
        lines.add((kafkaConfig == null ? "3" : "4")
                + ". Start its agent where it reaches the cluster's API server and Kafka:");
        lines.add("  " + times + "QONNECT_CLUSTER=" + cluster + " QONNECT_BOOTSTRAP_SERVERS=" + bootstrap
                + kafkaConfigVariable + " QONNECT_KUBECONFIG=$PWD/" + cluster + ".kubeconfig \\");
        lines.add("    " + launcher());
        return lines;
    }
}
