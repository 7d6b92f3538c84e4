package io.qonnect.client.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.analysis.doctor.DiagnosisInput;
import io.qonnect.connections.etcd.LeaderElectionKeys;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Inspects members of etcd without changing anything. */
public final class EtcdInspector {
    private EtcdInspector() {}

    /**
     * Inspects one member.
     *
     * @param systemId the installation whose lease and base epoch are read
     */
    public static DiagnosisInput.Etcd inspect(EtcdHttpClient gateway, String systemId) {
        String endpoint = gateway.endpoint();
        try {
            JsonNode leader = gateway.range(LeaderElectionKeys.leader(systemId));
            long base = gateway.get(LeaderElectionKeys.base(systemId))
                    .map(EtcdInspector::number)
                    .orElse(0L);
            JsonNode entry = leader.at("/kvs/0");
            JsonNode status = ifAllowed(gateway::status, MissingNode.getInstance());
            return new DiagnosisInput.Etcd(
                    endpoint,
                    null,
                    status.path("version").asText(),
                    leader.at("/header/revision").asLong(),
                    status.path("dbSize").asLong(),
                    status.path("dbSizeQuota").asLong(),
                    alarms(ifAllowed(gateway::alarms, MissingNode.getInstance())),
                    base,
                    entry.isMissingNode()
                            ? null
                            : new DiagnosisInput.LeaseHolder(
                                    holderName(EtcdHttpClient.text(entry)),
                                    entry.path("create_revision").asLong()),
                    ifAllowed(() -> gateway.children(LeaderElectionKeys.standbys(systemId)), Map.of()));
        } catch (RequestFailed e) {
            return DiagnosisInput.Etcd.unreachable(endpoint, e.reason());
        }
    }

    /** Returns the name in the value of the leader key, which is a JSON object. */
    static String holderName(String value) {
        return Json.tryRead(value.getBytes(StandardCharsets.UTF_8), JsonNode.class)
                .map(holder -> holder.path("name").asText(value))
                .orElse(value);
    }

    /**
     * Returns the result of a request, or a fallback if the request fails. With authentication, etcd may report the
     * status of a member only to root, and limit a user to single keys.
     */
    private static <T> T ifAllowed(Supplier<T> call, T otherwise) {
        try {
            return call.get();
        } catch (RequestFailed refused) {
            return otherwise;
        }
    }

    private static List<String> alarms(JsonNode answer) {
        List<String> alarms = new ArrayList<>();
        answer.path("alarms").forEach(a -> alarms.add(a.path("alarm").asText("UNKNOWN")));
        return alarms.stream().distinct().sorted().toList();
    }

    private static long number(String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
