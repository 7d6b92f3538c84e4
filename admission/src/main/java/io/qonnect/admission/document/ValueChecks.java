package io.qonnect.admission.document;

import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates values of a document. Each check returns the valid value, or records a problem. */
public final class ValueChecks {

    private static final Pattern NUMBER = Pattern.compile("\\s*([0-9]{1,15})(?:[.,]0*|[.,]([0-9]{1,15}))?\\s*%?\\s*");

    private final ProblemCollector problems;

    public ValueChecks(ProblemCollector problems) {
        this.problems = problems;
    }

    public ProblemCollector problems() {
        return problems;
    }

    public void add(Problem problem) {
        problems.add(problem);
    }

    /**
     * Records a problem for every field that is not in {@code allowed}. Fields in {@code planned} are reported as not
     * enforced yet, rather than as unknown.
     */
    public void fields(LocatedValue object, Collection<String> allowed, Collection<String> planned) {
        for (LocatedValue field : object.fields()) {
            if (problems.isFull()) {
                return;
            }
            String name = field.key();
            String list = "fields here are " + String.join(", ", allowed);
            if (planned.contains(name)) {
                add(field.problem(
                        ErrorCodes.FIELD_NOT_ENFORCED,
                        "is not enforced by this version",
                        list,
                        "Remove it, so that nobody relies on it"));
            } else if (!allowed.contains(name)) {
                String guess = DidYouMean.hint(name, allowed);
                add(field.problem(
                        ErrorCodes.UNKNOWN_FIELD, "is not known", list, guess.isEmpty() ? "Remove it" : guess));
            }
        }
    }

    /** Returns a required field; records a problem if the field is missing. */
    public Optional<LocatedValue> required(LocatedValue object, String name, String fix) {
        Optional<LocatedValue> field = object.field(name);
        if (field.isEmpty()) {
            add(object.missing(name, fix));
        }
        return field;
    }

    public boolean isObject(LocatedValue at) {
        return is(at.value().isObject(), at, "it must be an object", "Write fields under it");
    }

    public boolean isList(LocatedValue at) {
        return is(at.value().isArray(), at, "it must be a list", "Write its items with '- ' before each");
    }

    /** Returns the items of a list. For any other value, records a problem and returns no items. */
    public List<LocatedValue> items(LocatedValue at) {
        return isList(at) ? at.items() : List.of();
    }

    public Optional<String> text(LocatedValue at) {
        boolean isNumber = at.value() instanceof AmbiguousScalar scalar && !scalar.isText();
        String fix =
                at.value().isContainerNode() ? "Write one text in its place, or quote it if it is one" : "Quote it";
        return is(at.value().isTextual() && !isNumber, at, "it must be text", fix)
                ? Optional.of(at.value().textValue())
                : Optional.empty();
    }

    /** Returns the value if it is a DNS label; otherwise records a problem. */
    public Optional<String> dnsLabel(LocatedValue at) {
        Optional<String> text = text(at);
        if (text.isPresent() && !DnsLabel.is(text.get())) {
            add(at.wrong(
                    ErrorCodes.NAME,
                    "it must be a DNS label: 1 to 63 of a-z, 0-9 and '-', not starting or ending with '-'",
                    "Rename it"));
            return Optional.empty();
        }
        return text;
    }

    /** Returns the value if it is an integer within the bounds; otherwise records a problem. */
    public OptionalInt wholeNumber(LocatedValue at, int min, int max) {
        boolean fits =
                at.value().isInt() && at.value().intValue() >= min && at.value().intValue() <= max;
        if (!fits) {
            add(at.wrong(
                    at.value().isNumber() ? ErrorCodes.VALUE : ErrorCodes.TYPE,
                    "it must be a whole number from " + min + " to " + max,
                    suggestNumber(at, min, max, true)));
        }
        return fits ? OptionalInt.of(at.value().intValue()) : OptionalInt.empty();
    }

    /**
     * Returns the value if it is a number within the bounds; otherwise records a problem. Quoted numbers are rejected.
     */
    public OptionalDouble number(LocatedValue at, double min, double max) {
        double value = at.value().doubleValue();
        boolean fits = at.value().isNumber() && value >= min && value <= max;
        if (!fits) {
            String bounds = max == Double.MAX_VALUE
                    ? "of at least " + formatBound(min)
                    : "from " + formatBound(min) + " to " + formatBound(max);
            add(at.wrong(
                    at.value().isNumber() ? ErrorCodes.VALUE : ErrorCodes.TYPE,
                    "it must be a number " + bounds,
                    suggestNumber(at, min, max, false)));
        }
        // + 0.0 turns -0 into 0
        return fits ? OptionalDouble.of(value + 0.0) : OptionalDouble.empty();
    }

    /** Suggests the corrected number for input such as {@code "3"}, {@code 10%} or {@code 0,5}. */
    public static String suggestNumber(LocatedValue at, double min, double max, boolean whole) {
        Matcher input = NUMBER.matcher(at.value().asText());
        if (input.matches() && (!whole || input.group(2) == null)) {
            String number = input.group(1) + (input.group(2) == null ? "" : "." + input.group(2));
            double value = Double.parseDouble(number);
            if (value >= min && value <= max) {
                return "Write " + at.key() + ": " + number;
            }
        }
        return "Write such a number";
    }

    /** Reads one of the named choices. */
    public <T> Optional<T> oneOf(LocatedValue at, Map<String, T> choices) {
        return oneOf(at, choices, Map.of());
    }

    /**
     * Reads one of the named choices.
     *
     * @param suggestions maps common alternative spellings to the correct name, for hints
     */
    public <T> Optional<T> oneOf(LocatedValue at, Map<String, T> choices, Map<String, String> suggestions) {
        String input = at.value().asText();
        T choice = at.value().isTextual() ? choices.get(input) : null;
        if (choice == null) {
            String guess = suggestions.containsKey(input)
                    ? "Write " + at.key() + ": " + suggestions.get(input)
                    : DidYouMean.hint(input, choices.keySet());
            add(at.wrong(
                    at.value().isTextual() ? ErrorCodes.VALUE : ErrorCodes.TYPE,
                    "it must be " + DidYouMean.joinWithOr(choices.keySet()),
                    guess.isEmpty() ? "Choose one of them" : guess));
        }
        return Optional.ofNullable(choice);
    }

    /** Returns the fields of an object as strings; records a problem for each value that is not a string. */
    public Map<String, String> texts(LocatedValue at) {
        Map<String, String> all = new LinkedHashMap<>();
        if (isObject(at)) {
            at.fields().forEach(field -> text(field).ifPresent(text -> all.put(field.key(), text)));
        }
        return all;
    }

    private boolean is(boolean condition, LocatedValue at, String allowed, String fix) {
        if (!condition && !problems.isFull()) {
            add(at.wrong(ErrorCodes.TYPE, allowed, fix));
        }
        return condition;
    }

    private static String formatBound(double number) {
        return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
    }
}
