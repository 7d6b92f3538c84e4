package io.qonnect.it.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.ClusterApiClient;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A Deployment with a Service that answers HTTP requests with its name.
 *
 * @param name name of the Deployment and the Service in the namespace {@code default}
 */
record Web(String name, ClusterApiClient view) {
    private static final String NAMESPACE = "default";
    private static final int PORT = 9080;
    private static final int CONNECT_MILLIS = 2000;

    /** Creates the Deployment and the Service. The pods also call the hosts named in their environment. */
    static Web create(ClusterApiClient view, String name, int replicas, Map<String, String> environment) {
        ObjectNode deployment = Json.mapper().createObjectNode();
        deployment.put("apiVersion", "apps/v1").put("kind", "Deployment");
        deployment.putObject("metadata").put("name", name);
        ObjectNode spec = deployment.putObject("spec").put("replicas", replicas);
        spec.putObject("selector").putObject("matchLabels").put("app", name);
        ObjectNode template = spec.putObject("template");
        template.putObject("metadata").putObject("labels").put("app", name);
        ObjectNode pod = template.putObject("spec").put("terminationGracePeriodSeconds", 5);
        ObjectNode container = pod.putArray("containers").addObject();
        container.put("name", "main").put("image", "docker.io/istio/examples-bookinfo-details-v1:1.20.3");
        ArrayNode variables = container.putArray("env");
        environment.forEach(
                (key, value) -> variables.addObject().put("name", key).put("value", value));
        container
                .putObject("readinessProbe")
                .put("periodSeconds", 1)
                .putObject("httpGet")
                .put("path", "/health")
                .put("port", PORT);
        view.create(ApiResource.DEPLOYMENTS, NAMESPACE, deployment);

        ObjectNode service = Json.mapper().createObjectNode();
        service.put("apiVersion", "v1").put("kind", "Service");
        service.putObject("metadata").put("name", name);
        ObjectNode ports = service.putObject("spec");
        ports.putObject("selector").put("app", name);
        ports.putArray("ports").addObject().put("port", PORT);
        view.create(ApiResource.SERVICES, NAMESPACE, service);
        return new Web(name, view);
    }

    boolean isAvailable() {
        return view.get(ApiResource.DEPLOYMENTS, NAMESPACE, name)
                .map(found -> found.path("status").path("availableReplicas").asInt()
                        == found.path("spec").path("replicas").asInt())
                .orElse(false);
    }

    String address() {
        return view.get(ApiResource.SERVICES, NAMESPACE, name)
                .orElseThrow()
                .at("/spec/clusterIP")
                .asText();
    }

    /** Makes the Service accept connections at a second port. */
    void addPort(int port) {
        ObjectNode patch = Json.mapper().createObjectNode();
        ArrayNode ports = patch.putObject("spec").putArray("ports");
        ports.addObject().put("name", "first").put("port", PORT);
        ports.addObject().put("name", "second").put("port", port).put("targetPort", PORT);
        view.patch(ApiResource.SERVICES, NAMESPACE, name, patch);
    }

    /**
     * Returns whether the Service accepts a connection at a port.
     *
     * @param sourcePort 0 = any free port
     */
    boolean accepts(int port, int sourcePort) throws IOException {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(sourcePort));
            socket.connect(new InetSocketAddress(address(), port), CONNECT_MILLIS);
            return true;
        } catch (SocketTimeoutException | NoRouteToHostException | ConnectException unanswered) {
            return false;
        }
    }

    /** Returns the nodes of the running pods. */
    List<String> nodes() {
        return view.list(ApiResource.PODS, NAMESPACE, "app=" + name).stream()
                .filter(pod -> pod.at("/metadata/deletionTimestamp").isMissingNode())
                .filter(pod -> pod.at("/status/phase").asText().equals("Running"))
                .map((JsonNode pod) -> pod.at("/spec/nodeName").asText())
                .toList();
    }

    /** Returns the response of an address; empty when there is none. */
    static String ask(String address) {
        HttpClient client = HttpClient.newBuilder()
                .connectTimeout(Duration.ofMillis(CONNECT_MILLIS))
                .build();
        try {
            var answer = client.send(
                    HttpRequest.newBuilder(URI.create("http://" + address + ":" + PORT + "/"))
                            .timeout(Duration.ofSeconds(5))
                            .build(),
                    BodyHandlers.ofString());
            return answer.statusCode() == 200 ? answer.body() : "";
        } catch (IOException silent) {
            return "";
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return "";
        }
    }
}
