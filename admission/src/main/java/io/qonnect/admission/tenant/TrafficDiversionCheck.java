package io.qonnect.admission.tenant;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.reader.ErrorCodes;
import io.qonnect.kb.reader.Problem;
import io.qonnect.kb.reader.SafeText;
import io.qonnect.kb.tenant.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks one object of a tenant for settings that could divert the traffic of another namespace. */
final class TrafficDiversionCheck {
    /**
     * Custom kinds that are known to route no traffic. Any other custom kind might route traffic, as Traefik's
     * IngressRoute and Istio's EnvoyFilter do.
     */
    private static final Set<String> HARMLESS = Set.of(
            "Kamelet.camel.apache.org",
            "ScaledObject.keda.sh",
            "TriggerAuthentication.keda.sh",
            "ExternalSecret.external-secrets.io",
            "SecretStore.external-secrets.io",
            "SealedSecret.bitnami.com",
            "ServiceMonitor.monitoring.coreos.com",
            "PodMonitor.monitoring.coreos.com",
            "AuthorizationPolicy.security.istio.io",
            "PeerAuthentication.security.istio.io",
            "RequestAuthentication.security.istio.io");

    /** Annotations that give an object further host names, separated by commas. */
    private static final Pattern HOST_ANNOTATION =
            Pattern.compile("external-dns.*/(internal-)?hostname|.*/server-alias");

    /**
     * Matches annotations such as nginx's {@code server-snippet}. Tenants must not use them, because they inject
     * configuration into an ingress controller that all namespaces share.
     */
    private static final Pattern SNIPPET = Pattern.compile(".*/.*-snippets?");

    /**
     * Matches the Camel K traits that create an Ingress or a Route, whether they are set in annotations or in the spec.
     */
    private static final Pattern ROUTING_TRAIT =
            Pattern.compile("(trait\\.camel\\.apache\\.org/)?(ingress|route|gateway)(\\..*)?");

    private static final Set<String> READING = Set.of("get", "list", "watch");

    /** Resources that a tenant's pods may write, because they neither route traffic nor start pods. */
    private static final Set<String> WRITABLE = Set.of("configmaps", "secrets", "events", "leases");

    private final Tenant tenant;
    private final JsonNode object;
    private final JsonNode spec;
    private final List<Problem> problems = new ArrayList<>();

    private TrafficDiversionCheck(Tenant tenant, JsonNode object) {
        this.tenant = tenant;
        this.object = object;
        this.spec = object.path("spec");
    }

    static List<Problem> problems(Tenant tenant, JsonNode object) {
        TrafficDiversionCheck check = new TrafficDiversionCheck(tenant, object);
        check.checkAnnotations();
        check.checkByKind();
        return check.problems;
    }

    private void checkByKind() {
        String kind = object.path("kind").asText();
        String group = object.path("apiVersion").asText().replaceFirst("/.*", "");
        boolean builtIn = ManifestKind.of(object.path("apiVersion").asText(), kind)
                .filter(known -> !known.isThirdParty())
                .isPresent();
        String name = builtIn ? kind : kind + "." + group;
        switch (name) {
            case "Service" -> checkService();
            case "Ingress" -> checkIngress();
            case "Role" -> object.path("rules").forEach(this::checkRule);
            case "RoleBinding" ->
                refuseIf(
                        !object.at("/roleRef/kind").asText().equals("Role"),
                        "binds a ClusterRole",
                        "its pods could create what is refused here");
            case "HTTPRoute.gateway.networking.k8s.io",
                    "GRPCRoute.gateway.networking.k8s.io",
                    "TLSRoute.gateway.networking.k8s.io" -> route();
            case "VirtualService.networking.istio.io" -> checkVirtualService();
            case "DestinationRule.networking.istio.io" ->
                checkMeshHost(spec.path("host").asText());
            case "Integration.camel.apache.org", "Pipe.camel.apache.org" ->
                spec.findValues("traits").forEach(traits -> traits.fieldNames().forEachRemaining(this::checkTrait));
            default -> {
                if (!builtIn && !HARMLESS.contains(name) && !tenant.kinds().contains(name)) {
                    add(
                            ErrorCodes.TENANT_OBJECT,
                            "is of the kind " + SafeText.quoted(name),
                            "a tenant may use only kinds that are known to divert no traffic",
                            "Ask an operator to allow it with `set tenant --kinds`");
                }
            }
        }
    }

    private void checkAnnotations() {
        object.at("/metadata/annotations").properties().forEach(annotation -> {
            String name = annotation.getKey();
            if (HOST_ANNOTATION.matcher(name).matches()) {
                Stream.of(annotation.getValue().asText().split(","))
                        .map(String::strip)
                        .forEach(this::checkHost);
            }
            refuseIf(
                    SNIPPET.matcher(name).matches(),
                    "has the annotation " + SafeText.quoted(name),
                    "it configures the ingress controller of all namespaces");
            if (name.startsWith("trait.")) {
                checkTrait(name);
            }
        });
    }

    private void checkTrait(String name) {
        refuseIf(
                ROUTING_TRAIT.matcher(name).matches(),
                "has the trait " + SafeText.quoted(name),
                "its host name is not checked, unlike that of an Ingress");
    }

    private void checkService() {
        refuseIf(
                !spec.path("externalIPs").isEmpty(),
                "has externalIPs",
                "it would get the cluster's calls to those addresses");
        refuseIf(spec.has("loadBalancerIP"), "has a loadBalancerIP", "the address may be a neighbour's");
        refuseIf(
                spec.path("type").asText().equals("ExternalName"),
                "is of the type ExternalName",
                "an Ingress could publish a neighbour's Service through it");
        refuseIf(
                !spec.path("ports").findValues("nodePort").isEmpty(),
                "names a nodePort",
                "the port may be one that a neighbour's callers use");
    }

    private void checkIngress() {
        refuseIf(spec.has("defaultBackend"), "has a defaultBackend", "it would get the requests for all unknown hosts");
        spec.path("rules").forEach(rule -> checkHost(rule.path("host").asText("*")));
        spec.path("tls").forEach(tls -> tls.path("hosts").forEach(host -> checkHost(host.asText())));
    }

    /**
     * Checks a Gateway API route. A route attached to a Service of its own namespace affects only calls to that
     * Service; any other route receives traffic by host name.
     */
    private void route() {
        for (JsonNode parent : spec.path("parentRefs")) {
            if (parent.path("kind").asText().equals("Service")) {
                refuseIf(
                        !parent.path("namespace").asText(tenant.namespace()).equals(tenant.namespace()),
                        "is attached to a Service of another namespace",
                        "it would steer calls to that Service");
            } else if (spec.path("hostnames").isEmpty()) {
                checkHost("*");
            }
        }
        spec.path("hostnames").forEach(host -> checkHost(host.asText()));
    }

    private void checkVirtualService() {
        spec.path("hosts").forEach(host -> checkMeshHost(host.asText()));
    }

    /**
     * Checks a host of an Istio object. Istio resolves a name without a dot to a Service in the object's own namespace.
     */
    private void checkMeshHost(String host) {
        boolean own = DnsLabel.is(host) || host.endsWith("." + tenant.namespace() + ".svc.cluster.local");
        if (!own) {
            checkHost(host);
        }
    }

    private void checkRule(JsonNode rule) {
        boolean reads = rule.path("verbs").valueStream().map(JsonNode::asText).allMatch(READING::contains);
        boolean harmless =
                rule.path("resources").valueStream().map(JsonNode::asText).allMatch(WRITABLE::contains);
        refuseIf(
                !reads && !harmless,
                "allows writing to more than ConfigMaps, Secrets, Events and Leases",
                "its pods could create what is refused here");
    }

    private void checkHost(String host) {
        if (!tenant.hasHost(host)) {
            add(
                    ErrorCodes.TENANT_HOST,
                    host.equals("*") ? "takes every host name" : "takes the host name " + SafeText.quoted(host),
                    "the tenant " + tenant.namespace()
                            + (tenant.hosts().isEmpty()
                                    ? " has none"
                                    : " has only " + String.join(", ", tenant.hosts())),
                    "Use one of its own, or ask an operator for it");
        }
    }

    private void refuseIf(boolean present, String found, String impact) {
        if (present) {
            add(ErrorCodes.TENANT_OBJECT, found, "a tenant may not use that, because " + impact, "Remove it");
        }
    }

    private void add(String code, String found, String allowed, String fix) {
        String title =
                object.path("kind").asText() + " " + object.at("/metadata/name").asText();
        problems.add(new Problem(code, SafeText.plain(title, 200), 0, 0, found, allowed, fix));
    }
}
