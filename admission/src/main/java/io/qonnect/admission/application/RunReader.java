package io.qonnect.admission.application;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.admission.manifest.Manifest;
import io.qonnect.kb.application.RunSpec;
import io.qonnect.kb.application.manifest.Hooks;
import io.qonnect.kb.application.manifest.ManifestKind;
import io.qonnect.kb.problem.ErrorCodes;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.ValueRange;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the field {@code run}, and refuses it for a component that is more than one run of Jobs. */
final class RunReader {
    private static final Pattern DATE_OR_CLOCK = Pattern.compile("[0-9]+[-:].*");
    private static final int LAST_YEAR = 9999;

    private final ValueChecks checks;
    private final TimeSpanReader spans;

    RunReader(ValueChecks checks) {
        this.checks = checks;
        this.spans = new TimeSpanReader(checks);
    }

    Optional<RunSpec> read(UnresolvedComponent component, boolean orderedHooks) {
        Optional<LocatedValue> field = component.at().field("run").filter(checks::isObject);
        field.ifPresent(at -> obstacle(component, orderedHooks)
                .ifPresent(found -> checks.add(at.problem(
                        ErrorCodes.VALUE,
                        "is set for a component with " + found,
                        "only Jobs that run once, in one cluster, can wait for their start",
                        "Give those Jobs a component of their own, or remove run"))));
        return field.flatMap(this::read);
    }

    private static Optional<String> obstacle(UnresolvedComponent component, boolean orderedHooks) {
        List<Manifest> objects = component.manifests();
        return objects.stream()
                .filter(object -> SpreadCheck.mayKeepRunning(object)
                        || object.kind() == ManifestKind.CronJob
                        || (orderedHooks && Hooks.isJob(object.object())))
                .map(object -> (object.kind() == ManifestKind.Job ? "the hook " : "") + object.id())
                .findFirst()
                .or(() -> Stream.of("spread", "data", "serviceLevel")
                        .filter(name -> component.at().field(name).isPresent())
                        .findFirst())
                .or(() -> objects.isEmpty() || objects.stream().anyMatch(object -> object.kind() == ManifestKind.Job)
                        ? Optional.empty()
                        : Optional.of("no Job"));
    }

    private Optional<RunSpec> read(LocatedValue at) {
        checks.fields(at, List.of("finishBy", "takes", "countedFrom"), List.of());
        Optional<LocatedValue> deadline =
                checks.required(at, "finishBy", "Write a time, or a duration from publishing such as 8h");
        Optional<Long> takes = checks.required(at, "takes", "Write how long the Jobs run at most, such as 2h")
                .flatMap(field -> seconds(field, 1, "1 s"));
        if (deadline.isEmpty() || takes.isEmpty()) {
            return Optional.empty();
        }
        Optional<LocatedValue> countedFrom = at.field("countedFrom");
        if (DATE_OR_CLOCK.matcher(deadline.get().value().asText()).matches()) {
            countedFrom.ifPresent(field -> checks.add(field.wrong(
                    ErrorCodes.VALUE, "only a duration under finishBy counts from a time", "Remove countedFrom")));
            return time(deadline.get()).map(time -> new RunSpec(time, null, null, takes.get()));
        }
        Instant from = countedFrom.flatMap(this::time).orElse(null);
        return seconds(deadline.get(), takes.get(), "as long as takes")
                .map(within -> new RunSpec(null, within, from, takes.get()));
    }

    private Optional<Long> seconds(LocatedValue at, long least, String inWords) {
        Optional<Long> seconds = spans.read(at).map(Duration::toSeconds);
        if (seconds.isPresent() && seconds.get() < least) {
            checks.add(at.wrong(ErrorCodes.VALUE, "it must be at least " + inWords, "Write a longer duration"));
            return Optional.empty();
        }
        return seconds;
    }

    private Optional<Instant> time(LocatedValue at) {
        try {
            OffsetDateTime time = OffsetDateTime.parse(at.value().asText().replaceFirst(" ", "T"));
            ValueRange.of(0, LAST_YEAR).checkValidValue(time.getYear(), ChronoField.YEAR);
            return Optional.of(time.toInstant().truncatedTo(ChronoUnit.SECONDS));
        } catch (DateTimeException malformed) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "a time has a date and a zone",
                    "Write it as 2030-01-31T06:00:00Z or 2030-01-31T07:00:00+01:00"));
            return Optional.empty();
        }
    }
}
