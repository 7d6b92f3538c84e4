package io.qonnect.it.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.kubernetes.MemberCluster;
import java.io.IOException;
import java.util.Collection;

/** Makes the kubeconfig of a user who has several clusters. */
public final class Kubeconfigs {
    private Kubeconfigs() {}

    /** Returns one kubeconfig with a context of each cluster's name. */
    public static JsonNode merge(Collection<? extends MemberCluster> clusters) throws IOException {
        ObjectNode all =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", "Config");
        for (MemberCluster cluster : clusters) {
            JsonNode own = new YAMLMapper().readTree(cluster.kubeconfig().toFile());
            String name = cluster.name();
            all.withArray("clusters").addObject().put("name", name).set("cluster", own.at("/clusters/0/cluster"));
            all.withArray("users").addObject().put("name", name).set("user", own.at("/users/0/user"));
            all.withArray("contexts")
                    .addObject()
                    .put("name", name)
                    .putObject("context")
                    .put("cluster", name)
                    .put("user", name);
        }
        return all;
    }
}
