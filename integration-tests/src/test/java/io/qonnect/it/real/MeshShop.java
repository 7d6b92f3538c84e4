package io.qonnect.it.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.testbed.kubernetes.ApiResource;
import io.qonnect.testbed.kubernetes.MemberCluster;
import io.qonnect.testbed.process.Folders;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An application whose answers depend on policies, subsets and routes. Its two callers ask all Services, and tell the test what they got.
 * {@code guest} may use only the TCP port.
 */
final class MeshShop {

    static final List<String> CALLERS = List.of("front", "guest");
    static final List<String> PROVIDERS = List.of("api", "canary");
    static final List<String> COMPONENTS = List.of("front", "guest", "api", "canary");

    private static final String SECURITY = "security.istio.io/v1";
    private static final String NETWORKING = "networking.istio.io/v1";
    private static final List<String> MESH_OBJECTS = List.of(
            object(SECURITY, "PeerAuthentication", "default", "mtls: {mode: STRICT}"),
            object(SECURITY, "AuthorizationPolicy", "deny-all", ""),
            object(NETWORKING, "Sidecar", "default", "egress: [{hosts: ['./*']}]"),
            object(
                    SECURITY,
                    "AuthorizationPolicy",
                    "front",
                    "selector: {matchLabels: {app: api}}, rules: [{from: [{source: {principals: ['*/sa/front']}}]}]"),
            object(
                    SECURITY,
                    "AuthorizationPolicy",
                    "raw",
                    "selector: {matchLabels: {track: api}}, rules: [{to: [{operation: {ports: ['9081']}}]}]"),
            object(
                    NETWORKING,
                    "DestinationRule",
                    "api",
                    "host: api, trafficPolicy: {loadBalancer: {simple: ROUND_ROBIN}}, subsets: [{name: new, labels: {track: canary}}]"),
            object(
                    NETWORKING,
                    "VirtualService",
                    "api",
                    "hosts: [api], http: [{route: [{destination: {host: api, subset: new}}]}]"),
            object(
                    "gateway.networking.k8s.io/v1",
                    "HTTPRoute",
                    "legacy",
                    "parentRefs: [{group: '', kind: Service, name: legacy}], rules: [{backendRefs: [{name: stable, port: 9080}]}]"));

    private final RealFederation real;
    private final String name;
    private final boolean inMesh;
    private final Map<String, String> places = new TreeMap<>();
    private List<String> listers = Collections.nCopies(MESH_OBJECTS.size(), "front");

    MeshShop(RealFederation real, String name, boolean inMesh) {
        this.real = real;
        this.name = name;
        this.inMesh = inMesh;
    }

    /** Lists each of Istio's objects with a random component in the next version. */
    void reassignObjects(Random random) {
        listers = MESH_OBJECTS.stream()
                .map(any -> COMPONENTS.get(random.nextInt(COMPONENTS.size())))
                .toList();
    }

    /** Publishes a version that prefers the given clusters, in the order of {@link #COMPONENTS}. */
    void publish(List<String> clusters) {
        IntStream.range(0, COMPONENTS.size()).forEach(i -> places.put(COMPONENTS.get(i), clusters.get(i)));
        UserShell.print(Instant.now() + " " + name + " goes to " + places);
        Path file = real.folder().resolve(name + ".yaml");
        Folders.write(
                file,
                object(
                        "qonnect.io/v1alpha1",
                        "Application",
                        name,
                        (inMesh ? "namespaceLabels: {istio-injection: enabled}, " : "") + "components: "
                                + COMPONENTS.stream().map(this::component).toList()));
        real.run("publish", "-f", file.toString());
    }

    /** Waits until each component has a ready pod in its cluster, and no other pod. */
    void awaitPlaces() {
        real.awaitAsserted(() -> assertThat(real.federation().clusterNames().stream()
                        .flatMap(cluster -> podsIn(cluster)
                                .map(pod -> Map.entry(
                                        componentOf(pod), isReady(pod) ? cluster : "not ready in " + cluster))))
                .containsExactlyInAnyOrderElementsOf(places.entrySet()));
    }

    Stream<JsonNode> podsIn(String cluster) {
        MemberCluster member = real.federation().member(cluster);
        return member.alive() ? member.view().list(ApiResource.PODS, name, null).stream() : Stream.empty();
    }

    /** Returns the pods that have an address, also those that start or end. */
    List<JsonNode> pods() {
        return real.federation().clusterNames().stream()
                .flatMap(this::podsIn)
                .filter(pod -> pod.path("status").has("podIP"))
                .toList();
    }

    /** Returns the different answers that the callers get in ten rounds. */
    Set<String> answers() {
        return pods().stream()
                .filter(pod -> CALLERS.contains(componentOf(pod)))
                .flatMap(pod -> Stream.generate(() -> ask(pod)).limit(10))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Calls a pod in plain text, and returns its answer without the names of pods, or the failure. */
    static String ask(JsonNode pod) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(pod.at("/status/podIP").asText(), 9080), 3_000);
            socket.setSoTimeout(45_000);
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: pod\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return response.substring(response.indexOf("\r\n\r\n") + 1)
                    .replaceAll("@[-a-z0-9]+", "")
                    .strip();
        } catch (IOException failed) {
            return failed.toString();
        }
    }

    static String componentOf(JsonNode pod) {
        return pod.at("/metadata/labels/track").asText();
    }

    static boolean isReady(JsonNode pod) {
        return pod.at("/status/conditions")
                .valueStream()
                .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                        && condition.path("status").asText().equals("True"));
    }

    private String component(String component) {
        List<String> manifests = new ArrayList<>(List.of(
                "{apiVersion: v1, kind: ServiceAccount, metadata: {name: " + component + "}}", deployment(component)));
        if (component.equals("api")) {
            manifests.addAll(List.of(
                    service("api", "app: api", "http", 9080),
                    service("stable", "track: api", "http", 9080),
                    service("raw", "track: api", "tcp", 9081)));
        }
        if (component.equals("canary")) {
            manifests.add(service("legacy", "track: canary", "http", 9080));
        }
        IntStream.range(0, listers.size())
                .filter(i -> inMesh && listers.get(i).equals(component))
                .mapToObj(MESH_OBJECTS::get)
                .forEach(manifests::add);
        // a caller never fails over, because the test would count the calls to its ending pod
        List<String> tiers = Stream.of(places.getOrDefault(component, "").replaceFirst("-.*", ""), "cloud")
                .distinct()
                .limit(CALLERS.contains(component) ? 1 : 2)
                .toList();

        return "{name: %s, tier: %s, manifests: %s}".formatted(component, tiers, manifests);
    }

    private static String deployment(String component) {
        boolean calls = CALLERS.contains(component);
        String containers = calls
                ? container(
                        component,
                        "{name: API_HOSTNAME, value: api}, {name: LEGACY_HOSTNAME, value: legacy}, {name: RAW_HOSTNAME, value: raw}, {name: RAW_SERVICE_PORT, value: '9081'}")
                : container(component, "") + ", " + container("raw", "{name: PORT, value: '9081'}");
        return object(
                "apps/v1",
                "Deployment",
                component,
                "selector: {matchLabels: {track: %1$s}}, template: {metadata: {labels: {track: %1$s, app: %2$s}, annotations: {%3$s}}, spec: {serviceAccountName: %1$s, containers: [%4$s]}}"
                        .formatted(
                                component,
                                calls ? component : "api",
                                calls ? "traffic.sidecar.istio.io/excludeInboundPorts: '9080'" : "",
                                containers));
    }

    private static String container(String name, String variables) {
        // a caller that waits for CPU time behind starting sidecars would report its own delay as a failed call
        String cpu = CALLERS.contains(name) ? "250m" : "10m";
        return "{name: %1$s, image: 'istio/examples-bookinfo-details-v1:1.20.3', args: [%1$s], env: [%2$s], resources: {requests: {cpu: %3$s, memory: 16Mi}}}"
                .formatted(name, variables, cpu);
    }

    private static String service(String name, String selector, String protocol, int port) {
        return object(
                "v1",
                "Service",
                name,
                "selector: {%s}, ports: [{name: %s, port: %d}]".formatted(selector, protocol, port));
    }

    private static String object(String version, String kind, String name, String spec) {
        return "{apiVersion: %s, kind: %s, metadata: {name: %s}, spec: {%s}}".formatted(version, kind, name, spec);
    }
}
