package io.qonnect.signals.config;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.quantity.DurationParser;
import io.qonnect.kb.text.Phrases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the settings of one metric source: its name, its type, and the properties that the Kamelet of the type defines.
 */
final class MetricSourceSettingsReader {
    /** Name of the Kamelet property that is set to the source's {@code name} from the file of sources. */
    private static final String NAME = "source";

    private static final Pattern LABEL = Pattern.compile("[^\\s,=*]+=[^\\s,=]*");

    private final ValueChecks checks;
    private final Path file;
    private final Map<MetricSourceType, JsonNode> definitions = new EnumMap<>(MetricSourceType.class);

    MetricSourceSettingsReader(ValueChecks checks, Path file) {
        this.checks = checks;
        this.file = file;
    }

    Optional<MetricSource> read(LocatedValue at) {
        if (!checks.isObject(at)) {
            return Optional.empty();
        }
        Optional<String> name = checks.required(at, "name", "Name the source, such as name: prices")
                .flatMap(checks::dnsLabel);
        Optional<MetricSourceType> type = checks.required(
                        at,
                        "type",
                        "Write type: "
                                + DidYouMean.joinWithOr(
                                        MetricSourceType.byName().keySet()))
                .flatMap(field -> checks.oneOf(field, MetricSourceType.byName()));
        if (type.isEmpty()) {
            return Optional.empty();
        }
        int problems = checks.problems().size();
        Map<String, String> properties =
                properties(at, definitions.computeIfAbsent(type.get(), MetricSourceType::definition));
        if (name.isPresent() && checks.problems().size() == problems) {
            new MetricSourceSettingsCheck(checks, at).check(type.get());
        }
        name.ifPresent(text -> properties.put(NAME, text));
        return name.map(text -> new MetricSource(text, type.get().kamelet(), properties));
    }

    private Map<String, String> properties(LocatedValue at, JsonNode definition) {
        List<String> allowed = new ArrayList<>(List.of("name", "type"));
        Map<String, String> properties = new HashMap<>();
        for (Map.Entry<String, JsonNode> property :
                definition.path("properties").properties()) {
            String key = property.getKey();
            if (key.equals(NAME)) {
                continue;
            }
            allowed.add(key);
            if (definition
                    .path("required")
                    .valueStream()
                    .anyMatch(required -> required.asText().equals(key))) {
                checks.required(at, key, "Add it. " + description(property.getValue()));
            }
            at.field(key)
                    .flatMap(field -> value(field, property.getValue()))
                    .ifPresent(value -> properties.put(key, value));
        }
        checks.fields(at, allowed, List.of());
        return properties;
    }

    private static String description(JsonNode schema) {
        return Phrases.clause(schema.path("description").asText());
    }

    private Optional<String> value(LocatedValue at, JsonNode schema) {
        return switch (at.key()) {
            case "selector" -> Optional.of(selector(at));
            case "period", "maxAge" -> span(at);
            case "file", "keyFile", "caFile" -> text(at, schema).flatMap(path -> readableFile(at, path));
            default ->
                switch (schema.path("type").asText()) {
                    case "integer" ->
                        checks
                                .wholeNumber(
                                        at,
                                        schema.path("minimum").asInt(),
                                        schema.path("maximum").asInt())
                                .stream()
                                .mapToObj(Integer::toString)
                                .findFirst();
                    case "boolean" -> booleanValue(at);
                    default -> text(at, schema);
                };
        };
    }

    private Optional<String> booleanValue(LocatedValue at) {
        if (!at.value().isBoolean()) {
            checks.add(at.wrong(ErrorCodes.TYPE, "it must be true or false", "Write it without quotes"));
        }
        return Optional.of(at.value().asText());
    }

    private Optional<String> text(LocatedValue at, JsonNode schema) {
        if (schema.has("enum")) {
            Map<String, String> choices = new LinkedHashMap<>();
            schema.path("enum").forEach(choice -> choices.put(choice.asText(), choice.asText()));
            return checks.oneOf(at, choices);
        }
        Optional<String> text = checks.text(at);
        if (text.filter(rawText -> rawText.isBlank()
                        || !rawText.matches(schema.path("pattern").asText("(?s).*")))
                .isPresent()) {
            // the value is not shown, because a URL may hold a password
            checks.add(at.problem(
                    ErrorCodes.VALUE,
                    "is not valid",
                    "it must match " + schema.path("pattern").asText(".+"),
                    description(schema)));
            return Optional.empty();
        }
        return text;
    }

    /** Returns the labels as one string, because a Kamelet property cannot be a map. */
    private String selector(LocatedValue at) {
        List<String> labels = checks.texts(at).entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .toList();
        if (!labels.stream().allMatch(LABEL.asMatchPredicate())) {
            checks.add(at.problem(
                    ErrorCodes.VALUE,
                    "has a label with a space, a comma or =",
                    "labels have none",
                    "Write selector: {region: de}"));
        }
        return labels.isEmpty() ? "*" : String.join(",", labels);
    }

    private Optional<String> span(LocatedValue at) {
        Optional<Duration> duration = DurationParser.parse(at.value().asText())
                .value()
                .filter(time -> time.toSeconds() >= 1 && time.compareTo(Duration.ofDays(1)) <= 0);
        if (duration.isEmpty()) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "it must be a span of time from 1s to 24h, with its unit",
                    "Write " + at.key() + ": 5m"));
        }
        return duration.map(time -> time.toSeconds() + "s");
    }

    /**
     * Resolves the path of a readable file. The error message omits the path, because users may paste the secret key
     * there by mistake.
     */
    private Optional<String> readableFile(LocatedValue at, String path) {
        Optional<Path> found = Optional.of(path)
                .filter(text -> text.indexOf(0) < 0)
                .map(file::resolveSibling)
                .filter(Files::isRegularFile)
                .filter(Files::isReadable);
        if (found.isEmpty()) {
            checks.add(at.problem(
                    ErrorCodes.VALUE,
                    "names no file that can be read",
                    "it must be a path, absolute or relative to " + file.getParent(),
                    "Check the path and its permissions"));
        }
        return found.map(Path::toString);
    }
}
