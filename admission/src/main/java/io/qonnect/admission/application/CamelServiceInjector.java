package io.qonnect.admission.application;

import io.qonnect.admission.manifest.Manifest;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.camel.CamelServiceGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Adds a Service to the component of each Camel K integration that serves HTTP, so that this Service can be reached
 * from other clusters like any other Service.
 */
final class CamelServiceInjector {
    private CamelServiceInjector() {}

    /** Adds the Services. An integration is skipped if the application already lists a Service of the same name. */
    static List<UnresolvedComponent> add(List<UnresolvedComponent> components) {
        Set<String> listed = components.stream()
                .flatMap(component -> component.manifests().stream())
                .filter(object -> object.kind() == ManifestKind.Service)
                .map(Manifest::name)
                .collect(Collectors.toSet());
        return components.stream().map(component -> add(component, listed)).toList();
    }

    private static UnresolvedComponent add(UnresolvedComponent component, Set<String> listed) {
        List<Manifest> manifests = new ArrayList<>(component.manifests());
        for (Manifest object : component.manifests()) {
            if (object.kind().isIntegration() && !listed.contains(object.name())) {
                CamelServiceGenerator.extractFrom(object.object())
                        .ifPresent(service -> manifests.add(new Manifest(
                                ManifestKind.Service,
                                "Service",
                                object.name(),
                                object.at().withValue(service.objectNode()),
                                service)));
            }
        }
        return component.withManifests(manifests);
    }
}
