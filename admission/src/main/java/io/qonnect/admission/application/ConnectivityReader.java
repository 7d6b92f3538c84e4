package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.Dependency;
import io.qonnect.kb.application.EndpointPlaceholderResolver;
import io.qonnect.kb.application.EndpointPlaceholderResolver.Placeholder;
import io.qonnect.kb.application.ExternalEndpoint;
import io.qonnect.kb.application.StatedTraffic;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.camel.CamelServiceGenerator;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.name.HostAndPort;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads a component's field {@code connectivity}, which lists what it calls. Finds the Service and port of each called
 * component, and checks placeholders such as <code>${db.host}</code> against the list.
 *
 * <p>Cycles are allowed: all components start together, and a caller gets an address as soon as the called component is
 * placed in a cluster.
 */
final class ConnectivityReader {
    private static final String APPLICATION = "application";
    private static final String ADDRESS = "address";

    private final ValueChecks checks;
    private final Map<String, UnresolvedComponent> components = new LinkedHashMap<>();

    ConnectivityReader(ValueChecks checks, List<UnresolvedComponent> drafts) {
        this.checks = checks;
        drafts.forEach(d -> d.name().ifPresent(name -> components.putIfAbsent(name, d)));
    }

    List<Dependency> edges(UnresolvedComponent consumer) {
        Map<String, Dependency> dependencies = new LinkedHashMap<>();
        Set<String> targets = new LinkedHashSet<>();
        for (LocatedValue item :
                consumer.at().field("connectivity").map(checks::items).orElse(List.of())) {
            if (checks.isObject(item)
                    && item.field(APPLICATION).isEmpty()
                    && item.field(ADDRESS).isEmpty()) {
                checks.fields(
                        item,
                        List.of(
                                "target",
                                APPLICATION,
                                ADDRESS,
                                "port",
                                "service",
                                "maxLatency",
                                "enforcement",
                                TrafficReader.FIELD),
                        UnimplementedFields.EDGE);
                Dependency.Limit limit = maxLatency(item).orElse(null);
                StatedTraffic traffic = new TrafficReader(checks).read(item);
                provider(item, consumer).ifPresent(provider -> {
                    String target = provider.name().orElse("");
                    if (!targets.add(target)) {
                        checks.add(item.problem(
                                ErrorCodes.DUPLICATE_EDGE,
                                "names " + target + " again",
                                "each component may be named once",
                                "Remove one of the two"));
                    }
                    resolveDependency(item, provider)
                            .ifPresent(dependency -> dependencies.put(
                                    target, dependency.withMaxLatency(limit).withTraffic(traffic)));
                });
            }
        }
        checkPlaceholders(consumer, targets);
        return List.copyOf(dependencies.values());
    }

    /**
     * Returns the Services of other applications that the calling component ({@code consumer}) lists under
     * {@code connectivity}. Their existence is not checked, because those applications may be published later.
     */
    List<CrossAppServiceRef> foreignServices(UnresolvedComponent consumer) {
        Set<CrossAppServiceRef> services = new LinkedHashSet<>();
        for (LocatedValue item :
                consumer.at().field("connectivity").map(LocatedValue::items).orElse(List.of())) {
            item.field(APPLICATION).ifPresent(at -> {
                checks.fields(item, List.of(APPLICATION, "service"), List.of(TrafficReader.FIELD));
                Optional<AppKey> application = application(at);
                checks.required(item, "service", "Name the Service of that application that is called")
                        .flatMap(checks::dnsLabel)
                        .flatMap(service -> application.map(key -> new CrossAppServiceRef(key, service)))
                        .ifPresent(services::add);
            });
        }
        return List.copyOf(services);
    }

    /**
     * Returns the {@code host:port} addresses, such as a broker's, that the calling component ({@code consumer}) lists
     * under {@code connectivity}.
     */
    List<ExternalEndpoint> addresses(UnresolvedComponent consumer) {
        Map<String, ExternalEndpoint> addresses = new LinkedHashMap<>();
        for (LocatedValue item :
                consumer.at().field("connectivity").map(LocatedValue::items).orElse(List.of())) {
            item.field(ADDRESS).filter(at -> item.field(APPLICATION).isEmpty()).ifPresent(at -> {
                checks.fields(item, List.of(ADDRESS, "maxLatency", "enforcement"), List.of(TrafficReader.FIELD));
                Dependency.Limit limit = maxLatency(item).orElse(null);
                address(at)
                        .filter(address -> addresses.put(address, new ExternalEndpoint(address, limit)) != null)
                        .ifPresent(address -> checks.add(item.problem(
                                ErrorCodes.DUPLICATE_EDGE,
                                "names " + address + " again",
                                "each address may be named once",
                                "Remove one of the two")));
            });
        }
        return List.copyOf(addresses.values());
    }

    private Optional<String> address(LocatedValue at) {
        Optional<String> text = checks.text(at).map(written -> written.toLowerCase(Locale.ROOT));
        if (text.isPresent() && !HostAndPort.is(text.get())) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE, "it must be one host and its port", "Write it like kafka.example.org:9092"));
            return Optional.empty();
        }
        return text;
    }

    private Optional<AppKey> application(LocatedValue at) {
        Optional<String> text = checks.text(at);
        if (text.isPresent() && !Arrays.stream(text.get().split("/", 2)).allMatch(DnsLabel::is)) {
            checks.add(at.wrong(
                    ErrorCodes.UNKNOWN_COMPONENT,
                    "it must be the name of an application, or its namespace and name",
                    "Write it like shop, or like sales/shop"));
            return Optional.empty();
        }
        return text.map(AppKey::parse);
    }

    private Optional<Dependency.Limit> maxLatency(LocatedValue edge) {
        QosReader qos = new QosReader(checks);
        boolean preferred = qos.isPreferred(edge);
        Optional<LocatedValue> at = edge.field("enforcement").isPresent()
                ? checks.required(
                        edge, "maxLatency", "Write the limit to enforce, such as 20 ms, or remove enforcement")
                : edge.field("maxLatency");
        return at.flatMap(value -> qos.limit(Metric.LATENCY, value)
                .map(millis -> new Dependency.Limit(millis, value.value().asText(), preferred)));
    }

    private Optional<UnresolvedComponent> provider(LocatedValue edge, UnresolvedComponent consumer) {
        Optional<LocatedValue> at = checks.required(edge, "target", "Name the component that is consumed");
        Optional<String> target = at.flatMap(checks::text);
        if (at.isEmpty() || target.isEmpty()) {
            return Optional.empty();
        }
        if (target.equals(consumer.name())) {
            checks.add(at.get().wrong(ErrorCodes.SELF_EDGE, "a component does not consume itself", "Remove the edge"));
            return Optional.empty();
        }
        UnresolvedComponent provider = components.get(target.get());
        if (provider == null) {
            String guess = DidYouMean.hint(target.get(), components.keySet());
            checks.add(at.get()
                    .wrong(
                            ErrorCodes.UNKNOWN_COMPONENT,
                            "it must be a component of this application: " + String.join(", ", components.keySet()),
                            guess.isEmpty() ? "Add that component, or remove the edge" : guess));
        }
        return Optional.ofNullable(provider);
    }

    /**
     * Finds the called component's Service and port for a connection. The user may omit both when there is only one
     * choice.
     */
    private Optional<Dependency> resolveDependency(LocatedValue at, UnresolvedComponent provider) {
        Map<String, Set<Integer>> written = services(provider);
        Map<String, Set<Integer>> services = new TreeMap<>(servicesOfIntegrations(provider));
        services.putAll(written);
        String target = provider.name().orElse("");
        if (services.isEmpty()) {
            checks.add(at.problem(
                    ErrorCodes.NO_SERVICE,
                    "consumes " + target + ", which has no Service with a port",
                    "what is consumed needs one",
                    "Add a Service to the manifests of " + target));
            return Optional.empty();
        }
        Optional<LocatedValue> portAt = at.field("port");
        OptionalInt port = portAt.isPresent() ? checks.wholeNumber(portAt.get(), 1, 65535) : OptionalInt.empty();
        Optional<String> service = at.field("service").flatMap(checks::text);
        if (portAt.isPresent() && port.isEmpty()) {
            return Optional.empty();
        }
        List<Dependency> matching = fitting(written, target, service, port);
        // prefer the Services that the manifests declare; the Service of a Camel K integration is only a fallback,
        // because most integrations have none
        List<Dependency> possible = matching.isEmpty() ? fitting(services, target, service, port) : matching;
        if (possible.size() != 1) {
            checks.add(at.problem(
                    ErrorCodes.NO_SERVICE,
                    "fits " + (possible.isEmpty() ? "no" : "more than one") + " Service port of " + target,
                    "it must fit exactly one of " + services,
                    "Write service and port of one of them"));
            return Optional.empty();
        }
        return Optional.of(possible.get(0));
    }

    private static List<Dependency> fitting(
            Map<String, Set<Integer>> services, String target, Optional<String> service, OptionalInt port) {
        List<Dependency> fitting = new ArrayList<>();
        services.forEach((name, ports) -> ports.stream()
                .filter(p -> port.isEmpty() || port.getAsInt() == p)
                .filter(p -> service.isEmpty() || service.get().equals(name))
                .forEach(p -> fitting.add(new Dependency(target, name, p, null, null))));
        return fitting;
    }

    /** Returns the Services that Camel K creates for a called component's integrations. */
    private static Map<String, Set<Integer>> servicesOfIntegrations(UnresolvedComponent provider) {
        Map<String, Set<Integer>> services = new TreeMap<>();
        provider.manifests().stream()
                .filter(object -> object.kind().isIntegration())
                .forEach(object -> services.put(object.name(), Set.of(CamelServiceGenerator.port(object.object()))));
        return services;
    }

    private static Map<String, Set<Integer>> services(UnresolvedComponent provider) {
        Map<String, Set<Integer>> services = new TreeMap<>();
        for (Manifest object : provider.manifests()) {
            if (object.kind() == ManifestKind.Service) {
                JsonNode ports = object.object().path("spec").path("ports");
                ports.forEach(p -> {
                    int port = p.path("port").asInt();
                    if (port >= 1 && port <= 65535) {
                        services.computeIfAbsent(object.name(), n -> new TreeSet<>())
                                .add(port);
                    }
                });
            }
        }
        return services;
    }

    private void checkPlaceholders(UnresolvedComponent consumer, Set<String> targets) {
        consumer.manifests().forEach(m -> check(m.at(), consumer.name(), targets));
    }

    private void check(LocatedValue at, Optional<String> own, Set<String> targets) {
        if (at.value().isTextual()) {
            EndpointPlaceholderResolver.in(at.value().textValue()).stream()
                    .filter(p -> components.containsKey(p.component()) && !own.equals(Optional.of(p.component())))
                    .forEach(p -> check(at, p, targets));
        }
        at.fields().forEach(field -> check(field, own, targets));
        at.items().forEach(item -> check(item, own, targets));
    }

    /**
     * Checks a placeholder. Text such as {@code ${server.port}} may be meant for the container itself. So a problem is
     * reported only if the placeholder names a component, and its attribute is valid or looks like a misspelling of a
     * valid attribute.
     */
    private void check(LocatedValue at, Placeholder placeholder, Set<String> targets) {
        String name = placeholder.component();
        boolean known = EndpointPlaceholderResolver.ATTRIBUTES.contains(placeholder.attribute());
        if (!known
                && DidYouMean.hint(placeholder.attribute(), EndpointPlaceholderResolver.ATTRIBUTES)
                        .isEmpty()) {
            return;
        }
        String shown = "holds ${" + name + "." + placeholder.attribute() + "}";
        if (!targets.contains(name)) {
            checks.add(at.problem(
                    ErrorCodes.PLACEHOLDER,
                    shown,
                    "only a component under connectivity may be named",
                    "Add {target: " + name + "} to connectivity"));
        } else if (!known) {
            checks.add(at.problem(
                    ErrorCodes.PLACEHOLDER,
                    shown,
                    "a component has " + DidYouMean.joinWithOr(EndpointPlaceholderResolver.ATTRIBUTES),
                    "Write ${" + name + ".host} or another of them"));
        }
    }
}
