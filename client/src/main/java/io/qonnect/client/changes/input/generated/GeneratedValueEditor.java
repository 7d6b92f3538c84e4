package io.qonnect.client.changes.input.generated;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.GeneratedValue;
import io.qonnect.admission.application.GeneratedValue.Form;
import io.qonnect.admission.application.GeneratedValueAnnotation;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.generated.ConfigComparison;
import io.qonnect.admission.generated.EarlierObjects.EarlierObject;
import io.qonnect.admission.generated.GeneratedValueKeeper;
import io.qonnect.admission.generated.KeptValues;
import io.qonnect.admission.generated.KeptValues.Outcome;
import io.qonnect.admission.generated.ObjectField;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.changes.input.rendering.ManifestObjects;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.problem.SafeText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies {@code --renew} and {@code --keep-from} to a document. Both take values off its list of generated values, so
 * that they are published as the document has them.
 */
public final class GeneratedValueEditor {
    private final List<String> remarks = new ArrayList<>();
    private JsonNode document;

    public GeneratedValueEditor(JsonNode document) {
        this.document = document;
    }

    public JsonNode document() {
        return document;
    }

    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    /**
     * Renews values, together with those that are related to them.
     *
     * @param names places or objects, with or without {@code Secret/}
     */
    public void renew(List<String> names) {
        List<GeneratedValue> all = GeneratedValueAnnotation.read(document);
        Set<Integer> groups = new HashSet<>();
        for (String name : names) {
            List<GeneratedValue> named = all.stream()
                    .filter(value -> isBelow(value, "Secret/" + name) || (name.contains("/") && isBelow(value, name)))
                    .toList();
            if (named.isEmpty()) {
                throw RequestFailed.usage("--renew " + SafeText.quoted(name) + " names no generated value. "
                        + (all.isEmpty()
                                ? "The input has none."
                                : "These are generated: " + GeneratedValueNotes.places(all) + "."));
            }
            named.forEach(value -> groups.add(value.group()));
        }
        settle(
                "Renewed",
                all.stream().filter(value -> groups.contains(value.group())).toList());
    }

    private static boolean isBelow(GeneratedValue value, String place) {
        return (value.place() + "/").startsWith(place + "/");
    }

    /**
     * Takes generated values from a file.
     *
     * @param content manifests, lists of them, or an Application
     * @param file the file's name in messages
     */
    public void keepFrom(byte[] content, String file) {
        List<JsonNode> objects = read(content, file);
        if (GeneratedValueAnnotation.read(document).isEmpty()) {
            remarks.add(WarningCode.NOTHING_TO_KEEP.of().text());
            return;
        }
        compose(ObjectField.byPlace(objects), file);
        KeptValues kept = GeneratedValueKeeper.keep(
                LocatedValue.withoutPosition(document),
                (component, id) -> objects.stream()
                        .filter(object -> ObjectIds.of(object).equals(id))
                        .findFirst()
                        .map(object -> new EarlierObject(object, List.of())),
                ConfigComparison.CERTAINLY_SAME);
        List<GeneratedValue> taken = kept.kept();
        if (taken.isEmpty() && !kept.outcomes().isEmpty()) {
            throw RequestFailed.refused("--keep-from: " + file + " has none of the generated values: "
                    + GeneratedValueNotes.places(kept.with(Outcome.NEW))
                    + ". Give the output of `helm get manifest`, and the release's name with --name.");
        }
        document = kept.document();
        settle("Taken from " + file, taken);
        remarks.addAll(Warning.texts(GeneratedValueNotes.warnings(kept)));
    }

    /**
     * Puts the file's random values into their copies and into the values that are composed of them, so that a URL can
     * get a new host and keep its password. Only this side may move a value, because its user has the value already.
     */
    private void compose(Map<String, ObjectField> earlier, String file) {
        document = document.deepCopy();
        Map<String, ObjectField> fields =
                ObjectField.byPlace(objectsOf(document).toList());
        List<GeneratedValue> all = GeneratedValueAnnotation.read(document);
        Map<String, String> replacements = new HashMap<>();
        List<String> parts = new ArrayList<>();
        all.stream()
                .filter(value -> value.form() == Form.RANDOM)
                .forEach(value -> text(fields, value).ifPresent(fresh -> {
                    parts.add(fresh);
                    text(earlier, value).ifPresent(old -> replacements.putIfAbsent(fresh, old));
                }));
        List<GeneratedValue> composed = new ArrayList<>();
        for (GeneratedValue value : all) {
            boolean isNewCopy = value.form() == Form.RANDOM && !earlier.containsKey(value.place());
            String text = text(fields, value).orElse("");
            List<String> needed = parts.stream().filter(text::contains).toList();
            if ((isNewCopy || value.form() == Form.COMPOSED)
                    && !needed.isEmpty()
                    && replacements.keySet().containsAll(needed)) {
                for (String part : needed) {
                    text = text.replace(part, Objects.requireNonNull(replacements.get(part)));
                }
                Objects.requireNonNull(fields.get(value.place())).setText(text);
                composed.add(value);
            }
        }
        settle("Composed of values from " + file, composed);
    }

    private static Optional<String> text(Map<String, ObjectField> fields, GeneratedValue value) {
        return Optional.ofNullable(fields.get(value.place())).flatMap(ObjectField::text);
    }

    private void settle(String how, List<GeneratedValue> values) {
        if (!values.isEmpty()) {
            remarks.add(how + ": " + GeneratedValueNotes.places(values) + ".");
            document = GeneratedValueAnnotation.with(
                    document,
                    GeneratedValueAnnotation.read(document).stream()
                            .filter(value -> !values.contains(value))
                            .toList());
        }
    }

    private static List<JsonNode> read(byte[] content, String file) {
        ReadResult<List<LocatedValue>> read = StrictDocumentParser.readFile(content);
        return read
                .value()
                .orElseThrow(() -> RequestFailed.refused(read.problems().stream()
                        .map(problem -> "--keep-from: " + problem.withFile(file).sentence())
                        .toList()))
                .stream()
                .flatMap(ManifestObjects::flat)
                .flatMap(object -> Stream.concat(Stream.of(object.value()), objectsOf(object.value())))
                .toList();
    }

    private static Stream<JsonNode> objectsOf(JsonNode application) {
        return application
                .at("/spec/components")
                .valueStream()
                .flatMap(component -> component.path("manifests").valueStream());
    }
}
