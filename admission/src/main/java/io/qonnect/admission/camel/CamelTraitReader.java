package io.qonnect.admission.camel;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the traits of an Integration or Pipe that configure its pods, with their places in the document for messages.
 */
public final class CamelTraitReader {
    /** Prefix of annotations that set a trait property, as in {@code trait.camel.apache.org/container.request-cpu}. */
    private static final String ANNOTATION = "trait.camel.apache.org/";

    private static final Pattern AFTER_DASH = Pattern.compile("-([a-z])");

    private CamelTraitReader() {}

    /**
     * Checks that the spec, its {@code traits} field and each trait are JSON objects, because the application reader,
     * the lead and the agents later write trait properties into them.
     */
    public static void checkForm(LocatedValue integration, ValueChecks checks) {
        Predicate<LocatedValue> isObject = at -> !at.value().isNull() && checks.isObject(at);
        integration
                .field("spec")
                .filter(isObject)
                .flatMap(spec -> spec.field("traits"))
                .filter(isObject)
                .ifPresent(traits -> traits.fields().stream()
                        .filter(trait -> !trait.value().isNull())
                        .forEach(checks::isObject));
    }

    /**
     * Returns the Camel K trait {@code container}, which sets the resources and privileges of the integration's
     * container.
     */
    public static Optional<LocatedValue> container(LocatedValue integration) {
        return trait(integration, "container");
    }

    /**
     * Returns the trait {@code security-context}. It applies to the whole pod, and uses the same property names as the
     * trait {@code container}.
     */
    public static Optional<LocatedValue> securityContext(LocatedValue integration) {
        return trait(integration, "security-context");
    }

    /**
     * Returns a trait as the Camel K operator resolves it: annotations override the spec. A Pipe may also have its
     * traits in {@code spec.integration}, the only part of the spec where older versions of Camel K accept them.
     */
    private static Optional<LocatedValue> trait(LocatedValue integration, String name) {
        Optional<LocatedValue> spec = integration.field("spec");
        Optional<LocatedValue> trait = spec.flatMap(s -> traitOf(s, name))
                .or(() -> spec.flatMap(s -> s.field("integration")).flatMap(s -> traitOf(s, name)));
        Optional<LocatedValue> annotations = integration.field("metadata").flatMap(m -> m.field("annotations"));
        String start = ANNOTATION + name + ".";
        for (LocatedValue annotation : annotations.map(LocatedValue::fields).orElse(List.of())) {
            if (annotation.key().startsWith(start) && annotation.value().isTextual()) {
                String property = property(annotation.key().substring(start.length()));
                LocatedValue before = trait.filter(t -> t.value().isObject())
                        .orElseGet(() -> annotations.orElseThrow().withValue(JsonNodeFactory.instance.objectNode()));
                trait = Optional.of(before.with(property, value(property, annotation)));
            }
        }
        return trait;
    }

    /** Converts a property name from annotation to spec form: {@code request-cpu} becomes {@code requestCPU}. */
    private static String property(String name) {
        return AFTER_DASH
                .matcher(name)
                .replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT))
                .replaceFirst("Cpu$", "CPU");
    }

    /**
     * Converts the text of an annotation to a list if the trait property is a list. The text may be written as
     * {@code ["NET_ADMIN"]} or as a single value.
     */
    private static LocatedValue value(String property, LocatedValue annotation) {
        String text = annotation.value().textValue().strip();
        if (!text.startsWith("[") && !property.equals("capabilitiesAdd")) {
            return annotation;
        }
        return annotation.list(Stream.of(text.split("[\\[\\]\",\\s]+"))
                .filter(item -> !item.isEmpty())
                .map(item -> annotation.withValue(JsonNodeFactory.instance.textNode(item)))
                .toList());
    }

    private static Optional<LocatedValue> traitOf(LocatedValue spec, String name) {
        return spec.field("traits").flatMap(traits -> traits.field(name));
    }
}
