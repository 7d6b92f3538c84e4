package io.qonnect.agent.data.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.kb.cluster.DataSupport;
import java.util.List;

/** Reads the storage classes of a cluster, by which the lead chooses the destinations of data. */
public final class StorageClassReader {
    private static final String DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class";

    private final MemberClusterApi api;

    public StorageClassReader(MemberClusterApi api) {
        this.api = api;
    }

    /** Returns the classes. They are unknown if the agent lacks the right to list them, or the cluster serves none. */
    public DataSupport read() throws ApiFailure {
        try {
            List<JsonNode> classes = api.list("storage.k8s.io/v1", "StorageClass", "", "");
            return new DataSupport(
                    classes.stream()
                            .map(any -> any.at("/metadata/name").asText())
                            .sorted()
                            .toList(),
                    classes.stream()
                            .anyMatch(any -> any.at("/metadata/annotations")
                                    .path(DEFAULT_CLASS)
                                    .asBoolean()));
        } catch (ApiFailure failure) {
            if (failure.isRetriable()) {
                throw failure;
            }
            return new DataSupport(null, false);
        }
    }
}
