package io.qonnect.cli.command.cluster;

import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.rights.AgentRbacManifests;
import io.qonnect.kb.invite.InvitationToken;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.link.ConnectivityDriverType;
import io.qonnect.kb.record.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The line that installs an invited agent. The token goes through the shell's {@code echo}, so that it is no argument of a
 * process, which other users of the machine could list. The line also serves a cluster that has the chart already, and
 * keeps the values that it has there.
 */
final class AgentInstallLine {
    private AgentInstallLine() {}

    /**
     * Returns the line.
     *
     * @param chart null = the chart that came with this program
     */
    static String of(InvitationToken token, @Nullable String chart, Connectivity connectivity) {
        String ownChart = Path.of(System.getProperty("qonnect.home", ""), "charts", "qonnect-agent")
                .toAbsolutePath()
                .toString();
        List<String> helm = new ArrayList<>(List.of(
                "helm",
                "upgrade",
                "--install",
                "qonnect-agent",
                chart == null ? ownChart : chart,
                "--namespace",
                AgentRbacManifests.NAMESPACE,
                "--create-namespace",
                "--reset-then-reuse-values",
                "--set-file",
                "invite=-"));
        if (connectivity.effectiveDriver() != ConnectivityDriverType.VALUES) {
            helm.addAll(List.of(
                    "--set",
                    "connectivity.driver=" + connectivity.effectiveDriver().id()));
        }
        if (connectivity.expose() != null) {
            helm.addAll(List.of(
                    "--set", "connectivity.expose=" + connectivity.expose().id()));
        }
        if (connectivity.loadBalancer() != null) {
            helm.addAll(List.of("--set-json", "connectivity.loadBalancer=" + Json.text(connectivity.loadBalancer())));
        }
        return "echo " + token.text() + " | "
                + helm.stream().map(SuggestedCommandFormatter::shellQuote).collect(Collectors.joining(" "));
    }
}
