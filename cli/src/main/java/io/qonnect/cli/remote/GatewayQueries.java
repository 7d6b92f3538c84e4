package io.qonnect.cli.remote;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.helm.HelmTargetCluster;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.seal.SealingStatus;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Asks a gateway for what the user's machine needs to prepare a document. The namespace lets the gateway find the rights of a user who has no application yet. */
public final class GatewayQueries {
    private GatewayQueries() {}

    /** Returns how the federation seals; empty = it has never sealed. */
    public static Optional<SealingStatus> sealing(GatewayClient gateway, @Nullable String namespace) {
        return gateway.find("/sealing" + (namespace == null ? "" : "?namespace=" + encode(namespace)))
                .map(reply -> read(reply, SealingStatus.class));
    }

    /** Returns the cluster that a chart is rendered for. */
    public static HelmTargetCluster chartTarget(
            GatewayClient gateway, String namespace, List<String> tiers, List<String> clusters) {
        return read(
                gateway.get("/chart-target?namespace=" + encode(namespace) + "&tiers=" + encode(String.join(",", tiers))
                        + "&clusters=" + encode(String.join(",", clusters))),
                HelmTargetCluster.class);
    }

    private static <T> T read(GatewayReply reply, Class<T> type) {
        return Json.tryRead(reply.body(), type)
                .orElseThrow(() -> RequestFailed.notAccepted(
                        "The gateway's reply cannot be read. Use the command line of the gateway's release."));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
