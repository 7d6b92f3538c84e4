package io.qonnect.admission.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.problem.ErrorCodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code spec.rollout}: the waves in which a new version reaches the copies of spread components. */
final class RolloutReader {
    private static final int MAX_WAVES = 10;
    private static final int MAX_COPIES = 10_000;
    private static final Pattern SHARE = Pattern.compile(" *([0-9]{1,9}) ?% *");
    private static final Map<String, RolloutSpec.OnFailure> ON_FAILURE =
            new TreeMap<>(Map.of("Pause", RolloutSpec.OnFailure.Pause, "Rollback", RolloutSpec.OnFailure.Rollback));
    private static final Map<String, String> OTHER_WORDS =
            Map.of("Stop", "Pause", "Halt", "Pause", "Abort", "Rollback", "Revert", "Rollback", "Undo", "Rollback");

    /** The waves of a roll-out that lists none. One copy reveals a version that does not start, and a quarter one that fails only at some sites. */
    private static final List<RolloutSpec.Wave> DEFAULT_WAVES =
            List.of(new RolloutSpec.Wave(1, false, Map.of()), new RolloutSpec.Wave(25, true, Map.of()));

    /** The default soak time, long enough for a pod that crashes after its start to be restarted several times. */
    private static final Duration DEFAULT_SOAK = Duration.ofMinutes(5);

    private final ValueChecks checks;

    RolloutReader(ValueChecks checks) {
        this.checks = checks;
    }

    /** Returns the roll-out of an application, with defaults for the omitted parts; empty when it has none. */
    Optional<RolloutSpec> read(LocatedValue spec) {
        return spec.field("rollout").filter(checks::isObject).map(this::rollout);
    }

    private RolloutSpec rollout(LocatedValue at) {
        checks.fields(at, List.of("waves", "soak", "onFailure", "maxFailures"), List.of());
        return new RolloutSpec(
                at.field("waves").map(this::waves).orElse(DEFAULT_WAVES),
                at.field("soak")
                        .flatMap(new TimeSpanReader(checks)::read)
                        .orElse(DEFAULT_SOAK)
                        .toSeconds(),
                at.field("onFailure")
                        .flatMap(choice -> checks.oneOf(choice, ON_FAILURE, OTHER_WORDS))
                        .orElse(RolloutSpec.OnFailure.Rollback),
                at.field("maxFailures")
                        .flatMap(this::budget)
                        .filter(budget -> budget.amount() > 0)
                        .orElse(null));
    }

    private Optional<RolloutSpec.Budget> budget(LocatedValue at) {
        Optional<RolloutSpec.Budget> budget = numberOrShare(at.value());
        if (budget.isEmpty()) {
            checks.add(at.wrong(
                    errorCode(at.value()),
                    "it must be a whole number of copies from 0 to " + MAX_COPIES
                            + ", or a whole share from 0% to 100%",
                    "Write it like maxFailures: 2%"));
        }
        return budget;
    }

    private static Optional<RolloutSpec.Budget> numberOrShare(JsonNode value) {
        Matcher share = SHARE.matcher(value.asText());
        boolean percent = share.matches();
        int amount = percent ? Integer.parseInt(share.group(1)) : value.isInt() ? value.intValue() : -1;
        return amount >= 0 && amount <= (percent ? 100 : MAX_COPIES)
                ? Optional.of(new RolloutSpec.Budget(amount, percent))
                : Optional.empty();
    }

    private static String errorCode(JsonNode value) {
        return value.isNumber() || value.isTextual() ? ErrorCodes.VALUE : ErrorCodes.TYPE;
    }

    /** Returns the waves without a last one of 100 %, which every roll-out has anyway. */
    private List<RolloutSpec.Wave> waves(LocatedValue at) {
        if (!at.value().isArray() || at.value().isEmpty()) {
            checks.add(at.problem(
                    at.value().isArray() ? ErrorCodes.VALUE : ErrorCodes.TYPE,
                    at.value().isArray() ? "is empty" : "is " + at.displayValue(),
                    "it must be a list of at least one wave",
                    "Write it like waves: [1, 25%], or waves: [100%] for all copies at once"));
            return List.of();
        }
        if (at.value().size() > MAX_WAVES) {
            checks.add(at.problem(
                    ErrorCodes.TOO_LARGE,
                    "has " + at.value().size() + " waves",
                    "a roll-out lists at most " + MAX_WAVES,
                    "Write fewer and larger waves"));
            return List.of();
        }
        List<RolloutSpec.Wave> waves = new ArrayList<>();
        for (LocatedValue item : at.items()) {
            wave(item).filter(wave -> grows(item, wave, waves)).ifPresent(waves::add);
        }
        if (!waves.isEmpty() && waves.getLast().equals(RolloutSpec.Wave.ALL)) {
            waves.removeLast();
        }
        return waves;
    }

    private Optional<RolloutSpec.Wave> wave(LocatedValue at) {
        JsonNode value = at.value();
        if (value.isObject()) {
            return waveByLabels(at);
        }
        Optional<RolloutSpec.Wave> wave = numberOrShare(value)
                .filter(size -> size.amount() > 0)
                .map(size -> new RolloutSpec.Wave(size.amount(), size.percent(), Map.of()));
        if (wave.isPresent()) {
            return wave;
        }
        checks.add(at.wrong(
                errorCode(value),
                "a wave is a whole number of copies from 1 to " + MAX_COPIES + ", or a whole share from 1% to 100%",
                waveRemedy(value)));
        return Optional.empty();
    }

    private Optional<RolloutSpec.Wave> waveByLabels(LocatedValue at) {
        String example = "Write it like {matchLabels: {ring: lab}}";
        checks.fields(at, List.of("matchLabels"), List.of());
        Optional<LocatedValue> selector = checks.required(at, "matchLabels", example);
        selector.filter(labels -> labels.value().isObject() && labels.value().isEmpty())
                .ifPresent(labels -> checks.add(
                        labels.problem(ErrorCodes.VALUE, "is empty", "a wave names at least one label", example)));
        return selector.map(checks::texts)
                .map(labels -> new RolloutSpec.Wave(1, false, labels))
                .filter(RolloutSpec.Wave::hasLabels);
    }

    private static String waveRemedy(JsonNode value) {
        if (value.isTextual() && value.textValue().matches("[1-9][0-9]{0,3}")) {
            return "Write " + value.textValue() + " without quotes for a number of copies";
        }
        boolean fraction = value.isNumber() && value.doubleValue() >= 0.01 && value.doubleValue() < 1;
        return fraction
                ? "Write " + Math.round(value.doubleValue() * 100) + "% for a share"
                : "Write it like waves: [1, 25%]";
    }

    /** Whether a wave can add copies to the earlier ones. A number and a share cannot be compared before the sites are known. */
    private boolean grows(LocatedValue at, RolloutSpec.Wave wave, List<RolloutSpec.Wave> earlier) {
        Optional<RolloutSpec.Wave> larger = earlier.stream()
                .filter(other -> !other.hasLabels() && !wave.hasLabels())
                .filter(other -> other.equals(RolloutSpec.Wave.ALL)
                        || (other.percent() == wave.percent() && other.amount() >= wave.amount()))
                .findFirst();
        larger.ifPresent(other -> checks.add(at.problem(
                ErrorCodes.VALUE,
                "is " + wave.text() + ", after a wave of " + other.text(),
                "a wave says how many copies have the version after it, so each is larger than those before",
                "Write totals, such as [1, 2, 3] for one copy at a time")));
        return larger.isEmpty();
    }
}
