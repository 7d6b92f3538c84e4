package io.qonnect.agent.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.kubernetes.client.KubeHttpClient;
import io.qonnect.agent.kubernetes.client.QueryParameter;
import io.qonnect.agent.operators.OperatorManagedKind.Resource;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.FencedWorkloadMarker;
import io.qonnect.kb.command.Command;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stops a cluster's workloads of exclusive components, which must never run in two clusters. Reads them page by page,
 * so that memory use does not depend on their number.
 */
public final class ExclusiveWorkloadStopper {
    private static final QueryParameter MANAGER = new QueryParameter("fieldManager", "qonnect-watchdog");
    private static final String EXCLUSIVE = "?labelSelector=" + Command.EXCLUSIVE.replace("/", "%2F") + "%3Dtrue";
    private static final Resource DEPLOYMENTS = new Resource("apps/v1", "deployments");
    private static final List<Resource> OPERATED = OperatorManagedKinds.ALL.stream()
            .flatMap(kind -> kind.resources().stream())
            .toList();
    private static final JsonNode NO_REPLICAS = JsonNodeFactory.instance
            .objectNode()
            .set("spec", JsonNodeFactory.instance.objectNode().put("replicas", 0));

    private final KubeHttpClient http;

    public ExclusiveWorkloadStopper(KubeHttpClient http) {
        this.http = http;
    }

    /**
     * Scales to zero all workloads with the label {@link Command#EXCLUSIVE}, which must never run in two clusters.
     *
     * @param silence the last renewal of the agent's Lease, which identifies this outage, see
     *     {@link FencedWorkloadMarker#stop}
     * @return namespace and name of the workloads stopped by this call
     * @throws ApiFailure the first failure; the other workloads were tried as well
     */
    public List<String> stop(String silence) throws ApiFailure {
        List<String> stopped = new ArrayList<>();
        List<ApiFailure> failures = new ArrayList<>();
        for (Resource resource : OPERATED) {
            stop(resource, silence, stopped, failures);
        }
        for (Resource resource : List.of(DEPLOYMENTS, new Resource("apps/v1", "statefulsets"))) {
            stop(resource, silence, stopped, failures);
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
        return stopped;
    }

    /**
     * Returns whether the watchdog may list the custom resources that it has to stop, such as Camel K Integrations. A
     * kind that is not installed counts as permitted.
     */
    public boolean mayStopOperated() throws ApiFailure {
        for (Resource resource : OPERATED) {
            try {
                http.get(list(resource) + "&limit=1");
            } catch (ApiFailure failure) {
                if (failure.isForbidden()) {
                    return false;
                }
                if (!failure.isNotFound()) {
                    throw failure;
                }
            }
        }
        return true;
    }

    private static String list(Resource resource) {
        return "/apis/" + resource.apiVersion() + "/" + resource.plural() + EXCLUSIVE;
    }

    private void stop(Resource resource, String silence, List<String> stopped, List<ApiFailure> failures) {
        boolean operated = OPERATED.contains(resource);
        String next = "";
        do {
            Map<String, Optional<ObjectNode>> patches = new LinkedHashMap<>();
            try {
                next = http.page(
                                list(resource),
                                next,
                                live -> patches.put(id(live), FencedWorkloadMarker.stop(live, silence)))
                        .path("continue")
                        .asText();
            } catch (ApiFailure unread) {
                if (!(operated && unread.isNotFound())) {
                    failures.add(unread);
                }
                return;
            }
            patches.forEach((id, patch) -> {
                if (patch.isPresent() && send(resource, id, patch.get(), failures)) {
                    stopped.add(id);
                }
                if (operated) {
                    // scale the Deployment down as well: the pods must stop even if the operator is down
                    send(DEPLOYMENTS, id, NO_REPLICAS, failures);
                }
            });
        } while (!next.isEmpty());
    }

    /** Patches an object, and returns whether that succeeded. An object that does not exist is no failure. */
    private boolean send(Resource resource, String id, JsonNode patch, List<ApiFailure> failures) {
        String path =
                "/apis/" + resource.apiVersion() + "/namespaces/" + id.replace("/", "/" + resource.plural() + "/");
        try {
            http.send("PATCH", path, patch, "application/merge-patch+json", MANAGER);
            return true;
        } catch (ApiFailure failure) {
            if (!failure.isNotFound()) {
                failures.add(failure);
            }
            return false;
        }
    }

    private static String id(JsonNode live) {
        return live.at("/metadata/namespace").asText() + "/"
                + live.at("/metadata/name").asText();
    }
}
