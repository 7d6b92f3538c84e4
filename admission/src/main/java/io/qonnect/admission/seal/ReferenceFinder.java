package io.qonnect.admission.seal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.change.SecretValue;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.CrossAppServiceRef;
import io.qonnect.kb.application.EndpointPlaceholderResolver;
import io.qonnect.kb.application.EndpointPlaceholderResolver.Placeholder;
import io.qonnect.kb.application.HostReferenceScanner;
import io.qonnect.kb.link.LinkObjectKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Finds the {@link SealedValue#references} of a clear value: what the planner and the checks read from a Secret, and cannot
 * read once it is sealed. References are public, so each is built from a name that the rest of the application shows
 * anyway, and never from other words of the value.
 */
final class ReferenceFinder implements Function<ObjectNode, List<String>> {
    /** Stands for every attribute that is not filled. Such a placeholder still keeps its Secret from being shared. */
    private static final String OTHER_ATTRIBUTE = "unfilled";

    private final Set<String> components = new HashSet<>();
    private final List<JsonNode> services = new ArrayList<>();
    private final List<String> foreignHosts = new ArrayList<>();

    ReferenceFinder(String namespace, ApplicationSpec spec) {
        for (ComponentSpec component : spec.components()) {
            components.add(component.name());
            component.manifests().stream()
                    .filter(LinkObjectKind.SERVICE::isKindOf)
                    .forEach(services::add);
            for (CrossAppServiceRef call : component.foreignServices()) {
                foreignHosts.add(call.host());
                if (call.application().namespace().equals(namespace)) {
                    foreignHosts.add(call.service());
                }
            }
        }
    }

    /** Returns the references of a Secret that has only the value in question. */
    @Override
    public List<String> apply(ObjectNode secret) {
        Set<String> references =
                new TreeSet<>(new HostReferenceScanner(List.of(secret)).referencesTo(services, foreignHosts));
        EndpointPlaceholderResolver.in(secret.toString()).stream()
                .filter(placeholder -> components.contains(placeholder.component()))
                .map(ReferenceFinder::written)
                .forEach(references::add);
        if (SecretValue.allIn(secret).stream().anyMatch(SecretValue::isMask)) {
            references.add(SecretValue.MASK);
        }
        return List.copyOf(references);
    }

    private static String written(Placeholder placeholder) {
        boolean filled = EndpointPlaceholderResolver.ATTRIBUTES.contains(placeholder.attribute());
        return "${" + placeholder.component() + "." + (filled ? placeholder.attribute() : OTHER_ATTRIBUTE) + "}";
    }
}
