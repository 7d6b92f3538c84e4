package io.qonnect.client.changes.input.generated;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.GeneratedValue;
import io.qonnect.admission.application.GeneratedValue.Form;
import io.qonnect.admission.application.GeneratedValueAnnotation;
import io.qonnect.admission.generated.KeptValues;
import io.qonnect.admission.generated.KeptValues.Outcome;
import io.qonnect.admission.generated.ObjectField;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.text.Phrases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what becomes of generated values, and which option changes that. The notes name places, and never values. */
public final class GeneratedValueNotes {
    private static final int MAX_NAMED = 30;

    private GeneratedValueNotes() {}

    /** Returns the notes for a writer that has read the stored versions. */
    public static List<Warning> of(KeptValues values) {
        List<Warning> notes = new ArrayList<>();
        add(notes, values.kept(), WarningCode.VALUES_KEPT);
        add(notes, values.with(Outcome.NEW), WarningCode.VALUES_NEW);
        add(notes, values.with(Outcome.LEFT_TO_CLUSTER), WarningCode.VALUES_UNKNOWN);
        notes.addAll(warnings(values));
        return notes;
    }

    /** Returns the notes for a writer that cannot tell which values are stored. */
    public static List<Warning> withoutFederation(JsonNode document) {
        List<GeneratedValue> values = GeneratedValueAnnotation.read(document).stream()
                .filter(value -> value.form() != Form.CHECKSUM)
                .toList();
        List<Warning> notes = new ArrayList<>();
        add(notes, values, WarningCode.VALUES_GENERATED);
        Map<GeneratedValue, Outcome> assumed = new LinkedHashMap<>();
        values.forEach(value -> assumed.put(value, Outcome.KEPT));
        notes.addAll(warnings(new KeptValues(document, assumed)));
        return notes;
    }

    /** Returns a warning for each value of which QONNECT cannot tell whether it is still right. */
    static List<Warning> warnings(KeptValues values) {
        List<GeneratedValue> kept = values.kept();
        List<Warning> warnings = new ArrayList<>();
        for (GeneratedValue value : values.with(Outcome.KEPT)) {

            switch (value.form()) {
                case COMPOSED -> warnings.add(WarningCode.VALUE_COMPOSED.of(place(value), renewal(value, kept)));
                case MIXED -> warnings.add(WarningCode.VALUE_MIXED.of(place(value), renewal(value, kept)));
                case CERTIFICATE -> {
                    if (related(value, kept)
                            .filter(other -> other.form() == Form.CERTIFICATE)
                            .findFirst()
                            .equals(Optional.of(value))) {
                        warnings.add(WarningCode.CERTIFICATE_KEPT.of(place(value), renewal(value, kept)));
                    }
                }
                case RANDOM, CHECKSUM -> {}
            }
        }
        for (GeneratedValue value : values.with(Outcome.NEW)) {
            if (related(value, kept).findAny().isPresent()) {
                warnings.add(WarningCode.VALUE_UNMATCHED.of(place(value), renewal(value, kept)));
            }
        }
        return warnings;
    }

    private static String renewal(GeneratedValue value, List<GeneratedValue> kept) {
        List<GeneratedValue> others =
                related(value, kept).filter(other -> !other.equals(value)).toList();
        return "--renew " + SuggestedCommandFormatter.shellQuote(place(value))
                + (others.isEmpty() ? "" : " (which also replaces " + places(others) + ")");
    }

    private static Stream<GeneratedValue> related(GeneratedValue value, List<GeneratedValue> all) {
        return all.stream().filter(other -> other.group() == value.group());
    }

    private static void add(List<Warning> notes, List<GeneratedValue> values, WarningCode code) {
        if (!values.isEmpty()) {
            notes.add(code.of(places(values)));
        }
    }

    /** Lists the places of values, up to a number that a reader can still take in. */
    static String places(List<GeneratedValue> values) {
        return Phrases.firstOf(values.stream().map(GeneratedValueNotes::place).toList(), MAX_NAMED);
    }

    private static String place(GeneratedValue value) {
        return SafeText.plain(value.place(), ObjectField.MAX_PLACE_LENGTH);
    }
}
