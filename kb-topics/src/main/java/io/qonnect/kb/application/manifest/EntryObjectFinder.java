package io.qonnect.kb.application.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Identifies the entry objects (Ingresses, routes, load balancers) through which users reach an application from
 * outside, and the objects that they refer to.
 */
public final class EntryObjectFinder {
    private static final String GATEWAY_API = "gateway.networking.k8s.io";
    private static final Set<String> EXPOSED_TYPES = Set.of("LoadBalancer", "NodePort");

    private EntryObjectFinder() {}

    /**
     * Whether an object receives traffic from outside its cluster, as an Ingress, a Gateway or a NodePort Service does.
     * Returns false for a route that only directs traffic within a service mesh.
     */
    public static boolean isEntryPoint(JsonNode object) {
        JsonNode spec = object.path("spec");
        String kind = kind(object);
        return switch (group(object)) {
            case "" ->
                kind.equals("Service")
                        && EXPOSED_TYPES.contains(spec.path("type").asText());
            case "networking.k8s.io" -> kind.equals("Ingress");
            case GATEWAY_API ->
                kind.equals("Gateway")
                        || (kind.endsWith("Route")
                                && items(spec.path("parentRefs"))
                                        .anyMatch(parent ->
                                                !parent.path("kind").asText().equals("Service")));
            case "networking.istio.io" ->
                kind.equals("Gateway")
                        || (kind.equals("VirtualService")
                                && items(spec.path("gateways"))
                                        .anyMatch(gateway -> !gateway.asText().equals("mesh")));
            case "route.openshift.io" -> kind.equals("Route");
            case "traefik.io" -> kind.startsWith("IngressRoute");
            default -> false;
        };
    }

    /**
     * Returns the names of the Services that the entry objects among these manifests send calls to. An entry object
     * that is itself a Service is included.
     */
    public static Set<String> backends(List<JsonNode> manifests) {
        Set<String> names = new TreeSet<>();
        manifests.stream()
                .filter(EntryObjectFinder::isEntryPoint)
                .flatMap(EntryObjectFinder::backends)
                .filter(name -> !name.isEmpty())
                .forEach(names::add);
        return names;
    }

    /** Returns the names of the Services to which one entry object or route sends calls. */
    public static Stream<String> backends(JsonNode entry) {
        JsonNode spec = entry.path("spec");
        if (group(entry).isEmpty()) {
            return Stream.of(name(entry));
        }
        Stream<String> hosts = fields(spec, "destination", "mirror")
                .map(destination -> destination.path("host").asText().split("\\.", 2)[0]);
        Stream<String> references = fields(spec, "service", "services", "backendRef", "backendRefs", "to")
                .filter(reference -> reference.path("kind").asText("Service").equals("Service"))
                .map(reference -> reference.path("name").asText());
        Stream<String> alternates = fields(spec, "alternateBackends")
                .map(reference -> reference.path("name").asText());
        return Stream.of(hosts, references, alternates).flatMap(names -> names);
    }

    /**
     * Whether {@code user}, such as an Ingress, needs {@code object} in the same cluster. It needs the Secrets that it
     * names, the cert-manager Certificates and Issuers behind them, and controller settings such as a Traefik
     * Middleware.
     */
    public static boolean isNeededBy(JsonNode object, JsonNode user) {
        String name = name(object);
        JsonNode spec = user.path("spec");
        return switch (kind(object)) {
            case "Secret" -> secrets(user).anyMatch(name::equals);
            case "Certificate" ->
                secrets(user).anyMatch(object.at("/spec/secretName").asText()::equals);
            case "Issuer" -> spec.at("/issuerRef/name").asText().equals(name) || isInAnnotations(name, user);
            case "BackendConfig", "FrontendConfig", "ManagedCertificate", "Middleware" ->
                isInAnnotations(name, user)
                        || fields(spec, "middlewares", "extensionRef")
                                .anyMatch(reference ->
                                        reference.path("name").asText().equals(name));
            default ->
                Stream.concat(items(object.at("/spec/targetRefs")), Stream.of(object.at("/spec/targetRef")))
                        .anyMatch(target -> group(user).equals(GATEWAY_API)
                                && target.path("kind").asText().equals(kind(user))
                                && target.path("name").asText().equals(name(user)));
        };
    }

    private static Stream<String> secrets(JsonNode user) {
        JsonNode spec = user.path("spec");
        Stream<String> annotated = user.at("/metadata/annotations").properties().stream()
                .filter(annotation -> annotation.getKey().endsWith("secret"))
                .map(annotation -> annotation.getValue().asText().replaceFirst(".*/", ""));
        return Stream.of(
                        fields(spec, "secretName", "credentialName", "secret").map(JsonNode::asText),
                        fields(spec, "certificateRefs", "externalCertificate")
                                .map(reference -> reference.path("name").asText()),
                        annotated)
                .flatMap(names -> names)
                .filter(name -> !name.isEmpty());
    }

    /**
     * Whether an annotation value of the entry object {@code user} contains the name as a whole word. Traefik's form
     * {@code NAMESPACE-NAME@kubernetescrd} also matches.
     */
    private static boolean isInAnnotations(String name, JsonNode user) {
        String ofTraefik = user.at("/metadata/namespace").asText() + "-" + name;
        return items(user.at("/metadata/annotations"))
                .flatMap(value -> Stream.of(value.asText().split("[^-.a-z0-9]+")))
                .anyMatch(word -> word.equals(name) || word.equals(ofTraefik));
    }

    /**
     * Returns the values of all fields with these names, at any depth. For a field that is a list, returns the list's
     * items.
     */
    private static Stream<JsonNode> fields(JsonNode parent, String... names) {
        return Stream.of(names)
                .flatMap(name -> parent.findValues(name).stream())
                .flatMap(value -> value.isArray() ? items(value) : Stream.of(value));
    }

    private static Stream<JsonNode> items(JsonNode container) {
        return container.valueStream();
    }

    /** Returns kind and name as people write them: {@code Ingress shop}. */
    public static String title(JsonNode object) {
        return kind(object) + " " + name(object);
    }

    private static String kind(JsonNode object) {
        return object.path("kind").asText();
    }

    private static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    private static String group(JsonNode object) {
        String version = object.path("apiVersion").asText();
        return version.substring(0, Math.max(0, version.indexOf('/')));
    }
}
