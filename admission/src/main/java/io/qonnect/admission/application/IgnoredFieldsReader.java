package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.kb.application.IgnoredFields;
import io.qonnect.kb.application.IgnoredFields.OnMove;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads a component's {@code ignoreDifferences}: the fields that QONNECT sets once and then leaves to others. */
final class IgnoredFieldsReader {
    private static final String POINTERS = "jsonPointers";

    /** The field {@code group} has no effect. It is accepted so that an entry can be copied from Argo CD. */
    private static final List<String> FIELDS = List.of("group", "kind", "name", POINTERS, "onMove");

    private static final Pattern MALFORMED = Pattern.compile("^[^/]|^$|//|/$|~(?![01])");

    /** Matches the fields by which the agent recognises an object and its pods, and the objects that hold them. */
    private static final Pattern RESERVED = Pattern.compile("/(apiVersion|kind|metadata/name|metadata/namespace)"
            + "|.*/metadata(/labels|/annotations)?|.*/(labels|annotations)/([^/]*\\.)?qonnect\\.io~1.*"
            + "|/metadata/labels/app\\.kubernetes\\.io~1managed-by");

    private final ValueChecks checks;
    private final UnresolvedComponent component;
    private final boolean exclusive;

    /** Creates a reader. {@code exclusive} says whether the application has {@code fencing: Strict}. */
    IgnoredFieldsReader(ValueChecks checks, UnresolvedComponent component, boolean exclusive) {
        this.checks = checks;
        this.component = component;
        this.exclusive = exclusive;
    }

    List<IgnoredFields> read() {
        return component.at().field("ignoreDifferences").map(checks::items).orElse(List.of()).stream()
                .filter(checks::isObject)
                .flatMap(at -> readEntry(at).stream())
                .toList();
    }

    private Optional<IgnoredFields> readEntry(LocatedValue at) {
        checks.fields(at, FIELDS, List.of("jqPathExpressions", "managedFieldsManagers"));
        at.field("group").ifPresent(checks::text);
        Optional<String> kind =
                checks.required(at, "kind", "Write the kind of the object").flatMap(checks::text);
        Optional<String> name = at.field("name").flatMap(checks::text);
        Optional<LocatedValue> list = checks.required(at, POINTERS, "Write the fields, such as [/spec/replicas]");
        list.filter(pointers -> pointers.value().isArray() && pointers.value().isEmpty())
                .ifPresent(empty -> checks.add(empty.problem(
                        ErrorCodes.VALUE,
                        "is empty",
                        "an entry names at least one field",
                        "Write one, such as /spec/replicas")));
        List<String> pointers = list.map(checks::items).orElse(List.of()).stream()
                .flatMap(pointer -> readPointer(pointer).stream())
                .toList();
        OnMove onMove = at.field("onMove")
                .flatMap(
                        value -> checks.oneOf(value, new TreeMap<>(Map.of("Wait", OnMove.Wait, "Reset", OnMove.Reset))))
                .orElse(OnMove.Wait);
        Optional<IgnoredFields> entry =
                kind.map(known -> new IgnoredFields(known, name.orElse(null), pointers, onMove));
        entry.ifPresent(fields -> requireObject(at, fields));
        return entry;
    }

    private Optional<String> readPointer(LocatedValue at) {
        Optional<String> text = checks.text(at);
        text.ifPresent(pointer -> {
            if (MALFORMED.matcher(pointer).find()) {
                checks.add(at.wrong(
                        ErrorCodes.VALUE,
                        "a JSON pointer has '/' before each name, and '~1' for a '/' within a name",
                        "Write it like /spec/replicas"));
            } else if (RESERVED.matcher(pointer).matches()) {
                checks.add(at.wrong(
                        ErrorCodes.VALUE,
                        "QONNECT recognises objects and pods by their names, labels and annotations",
                        "Name a single label or annotation of your own"));
            } else if (exclusive && (pointer.equals("/spec") || pointer.equals("/spec/replicas"))) {
                checks.add(at.wrong(
                        ErrorCodes.VALUE,
                        "with fencing: Strict, QONNECT stops and starts a component by its replicas",
                        "Remove it, or use fencing: None"));
            }
        });
        return text;
    }

    /** Refuses an entry that matches no object, because a misspelt name would silently leave the field to QONNECT. */
    private void requireObject(LocatedValue at, IgnoredFields fields) {
        List<Manifest> manifests = component.manifests();
        if (manifests.isEmpty() || manifests.stream().anyMatch(manifest -> fields.matches(manifest.object()))) {
            return;
        }
        String name = fields.name();
        String hint = DidYouMean.hint(
                name == null ? fields.kind() : fields.kind() + " " + name,
                manifests.stream()
                        .map(manifest ->
                                manifest.object().path("kind").asText() + (name == null ? "" : " " + manifest.name()))
                        .toList());
        checks.add(at.problem(
                ErrorCodes.VALUE,
                "names no object of the component",
                "kind and name are those of an object under manifests",
                hint.isEmpty() ? "Correct it, or move it to the component that lists the object" : hint));
    }
}
