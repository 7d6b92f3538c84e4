package io.qonnect.kb.application.reading;

import io.qonnect.kb.camel.IntegrationService;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Adds the Service of each integration that serves HTTP to its component, so that it is linked like any other. */
final class ImpliedServices {
    private ImpliedServices() {}

    /** A name that the application gives to a Service of its own is left alone. */
    static List<UnresolvedComponent> add(List<UnresolvedComponent> components) {
        Set<String> listed = components.stream()
                .flatMap(component -> component.manifests().stream())
                .filter(object -> object.kind() == Kind.Service)
                .map(Manifest::name)
                .collect(Collectors.toSet());
        return components.stream().map(component -> add(component, listed)).toList();
    }

    private static UnresolvedComponent add(UnresolvedComponent component, Set<String> listed) {
        List<Manifest> manifests = new ArrayList<>(component.manifests());
        for (Manifest object : component.manifests()) {
            if (object.kind().isIntegration() && !listed.contains(object.name())) {
                IntegrationService.takeFrom(object.object())
                        .ifPresent(service -> manifests.add(new Manifest(
                                Kind.Service,
                                "Service",
                                object.name(),
                                object.at().another(service.objectNode()),
                                service)));
            }
        }
        return component.withManifests(manifests);
    }
}
