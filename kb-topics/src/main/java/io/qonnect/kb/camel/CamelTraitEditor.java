package io.qonnect.kb.camel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads and sets the traits of Camel K objects. Camel K reads traits from the spec or from annotations; older Pipes
 * must use annotations.
 */
public final class CamelTraitEditor {
    private static final String ANNOTATION = "trait.camel.apache.org/";

    private static final Pattern AFTER_DASH = Pattern.compile("-([a-z])");

    private CamelTraitEditor() {}

    /**
     * Returns the properties of a trait, under the names that they have in the spec. Returns a missing node if the
     * object does not configure the trait.
     */
    public static JsonNode of(JsonNode object, String trait) {
        ObjectNode properties = Json.mapper().createObjectNode();
        boolean named = false;
        for (JsonNode spec : List.of(object.at("/spec/integration"), object.path("spec"))) {
            if (spec.path("traits").path(trait) instanceof ObjectNode own) {
                properties.setAll(own);
                named = true;
            }
        }
        String start = ANNOTATION + trait + ".";
        for (Map.Entry<String, JsonNode> annotation :
                object.at("/metadata/annotations").properties()) {
            if (annotation.getKey().startsWith(start)) {
                properties.set(specName(annotation.getKey().substring(start.length())), annotation.getValue());
            }
        }
        return named || !properties.isEmpty() ? properties : MissingNode.getInstance();
    }

    /** Sets a property of a trait. The name is written as in annotations, such as {@code camel.runtime-version}. */
    public static void set(ObjectNode object, String property, String value) {
        set(object, property, TextNode.valueOf(value));
    }

    public static void set(ObjectNode object, String property, boolean value) {
        set(object, property, BooleanNode.valueOf(value));
    }

    /**
     * Sets a property of a trait. An annotation overrides the spec, so a property that has an annotation is set there.
     */
    private static void set(ObjectNode object, String property, JsonNode value) {
        if (object.at("/metadata/annotations").has(ANNOTATION + property)
                || (object.path("kind").asText().equals("Pipe")
                        && !object.path("spec").has("traits"))) {
            object.withObject("/metadata/annotations").put(ANNOTATION + property, value.asText());
        } else {
            int dot = property.indexOf('.');
            // overwrite a malformed trait instead of failing: the application reader has already refused the trait, and
            // goes on to find further problems
            object.withObject("/spec/traits/" + property.substring(0, dot), JsonNode.OverwriteMode.ALL, true)
                    .set(specName(property.substring(dot + 1)), value);
        }
    }

    private static String specName(String property) {
        return AFTER_DASH.matcher(property).replaceAll(letter -> letter.group(1).toUpperCase(Locale.ROOT));
    }
}
