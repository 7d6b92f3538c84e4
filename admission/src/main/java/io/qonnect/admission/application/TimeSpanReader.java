package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.quantity.DurationParser;
import io.qonnect.kb.quantity.ParsedQuantity;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads fields that are spans of time, such as {@code "10m"}. */
final class TimeSpanReader {
    private static final Pattern IN_WORDS = Pattern.compile("([0-9]{1,3}) ?(sec|second|min|minute|hr|hour|day)s?");

    private final ValueChecks checks;

    TimeSpanReader(ValueChecks checks) {
        this.checks = checks;
    }

    /** Returns the span in whole seconds; 0 when the text is refused. */
    long seconds(LocatedValue at) {
        return read(at).orElse(Duration.ZERO).toSeconds();
    }

    /** Returns how many seconds a component may take to start; empty when the field is missing or refused. */
    Optional<Integer> startDeadline(LocatedValue parent) {
        Optional<LocatedValue> at = parent.field("startDeadline");
        Optional<Duration> duration = at.flatMap(this::read);
        if (at.isPresent() && duration.isPresent() && duration.get().toSeconds() < 1) {
            checks.add(at.get()
                    .wrong(
                            ErrorCodes.VALUE,
                            "it must be at least 1 s, since no component starts in less",
                            "Write startDeadline: \"10m\", or leave it out"));
            return Optional.empty();
        }
        return duration.map(s -> Math.toIntExact(s.toSeconds()));
    }

    /** Returns the span; empty when the text is refused. */
    Optional<Duration> read(LocatedValue at) {
        ParsedQuantity<Duration> span = DurationParser.parse(
                at.value().isContainerNode() ? "" : at.value().asText());
        if (!span.isOk()) {
            checks.add(at.problem(ErrorCodes.UNIT, span.found(), span.allowed(), remedy(at)));
        }
        return span.value();
    }

    /** Suggests the correct spelling of a time span whose unit is recognizable, such as {@code 5 min}. */
    private static String remedy(LocatedValue at) {
        Matcher matcher = IN_WORDS.matcher(at.value().asText().toLowerCase(Locale.ROOT));
        return matcher.matches()
                ? "Write " + at.key() + ": \"" + matcher.group(1)
                        + matcher.group(2).charAt(0) + "\""
                : "Write it with one of these units";
    }
}
