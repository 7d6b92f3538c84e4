package io.qonnect.client.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.name.AppKey;
import java.util.List;
import java.util.Map;

/** Creates a {@link Backup} without the values that most tests do not need. */
public final class TestBackups {
    private TestBackups() {}

    /** Creates a backup without owners and tenants. */
    public static Backup backup(List<ClusterRegistration> clusters, Map<AppKey, JsonNode> applications) {
        return new Backup(clusters, applications, Map.of(), List.of(), Map.of(), Map.of(), Map.of());
    }
}
