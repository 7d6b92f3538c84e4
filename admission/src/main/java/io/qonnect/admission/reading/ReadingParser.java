package io.qonnect.admission.reading;

import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodePool;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.reading.Reading;
import io.qonnect.kb.reading.ReadingSubject;
import io.qonnect.kb.reading.ServiceReading;
import io.qonnect.kb.reading.TrafficMetric;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads a record of the topic {@code readings} (JSON or YAML) from untrusted input. */
public final class ReadingParser {

    private static final int MAX_LABELS = 8;
    private static final int MAX_PROBLEM_LENGTH = 300;
    private static final List<String> CONTENTS = List.of("value", "values", "problem", "withdrawn");
    private static final List<String> FIELDS = List.of(
            "cluster",
            "selector",
            "nodes",
            "component",
            "metric",
            "unit",
            "kind",
            "source",
            "value",
            "from",
            "until",
            "validFor",
            "values",
            "problem",
            "withdrawn");

    /** The metrics of readings that name nodes. A meter's {@code power.node} includes the load, which Assess can take out only for a whole cluster. */
    private static final List<String> OF_SOME_NODES = NodePool.METRICS.stream()
            .filter(metric -> !metric.equals(Metric.POWER.id()))
            .toList();

    private final ValueChecks checks = new ValueChecks(new ProblemCollector());

    private ReadingParser() {}

    /**
     * Parses and validates a record of metric values, and returns either the values or all errors.
     *
     * @param arrival when the broker appended the record; a value without {@code from} holds from this time
     */
    public static ReadResult<Reading> read(byte[] bytes, Instant arrival) {
        return StrictDocumentParser.read(bytes).then(document -> {
            ReadingParser reader = new ReadingParser();
            Optional<Reading> reading =
                    reader.checks.isObject(document) ? reader.reading(document, arrival) : Optional.empty();
            List<Problem> problems = reader.checks.problems().list();
            return problems.isEmpty() ? ReadResult.ok(reading.orElseThrow()) : ReadResult.refused(problems);
        });
    }

    private Optional<Reading> reading(LocatedValue at, Instant arrival) {
        checks.fields(at, FIELDS, List.of());
        ReadingSubject subject = subject(at);
        Optional<String> source = checks.required(at, "source", "Name the source, such as source: meter")
                .flatMap(this::source);
        Optional<String> metric = checks.required(at, "metric", "Write metric: energy.price or another")
                .flatMap(field -> metric(field, at.field("component").isPresent()));
        if (CONTENTS.stream().filter(field -> at.field(field).isPresent()).count() != 1) {
            checks.add(at.problem(
                    ErrorCodes.MISSING,
                    "does not say one thing",
                    "a reading has exactly one of " + String.join(", ", CONTENTS),
                    "Write value: 12.5"));
        }
        at.field("withdrawn")
                .filter(flag -> !flag.value().booleanValue())
                .ifPresent(flag -> checks.add(flag.wrong(ErrorCodes.VALUE, "it must be true", "Leave it out")));
        if (subject.component() != null) {
            at.field("values")
                    .ifPresent(values -> checks.add(values.problem(
                            ErrorCodes.VALUE,
                            "is given for a component",
                            "a component has only measurements",
                            "Write one value")));
        }
        String problem = at.field("problem")
                .flatMap(checks::text)
                .map(text -> SafeText.plain(text, MAX_PROBLEM_LENGTH))
                .orElse(null);
        if (metric.isEmpty() || source.isEmpty()) {
            return Optional.empty();
        }
        if (!OF_SOME_NODES.contains(metric.get())) {
            at.field("nodes")
                    .ifPresent(nodes -> checks.add(nodes.problem(
                            ErrorCodes.VALUE,
                            "is given for " + metric.get(),
                            "only " + String.join(", ", OF_SOME_NODES) + " can be published for some nodes",
                            "Leave it out")));
        }
        ReadingIntervalParser values = new ReadingIntervalParser(
                checks,
                metric.get(),
                subject.component() != null,
                at.field("unit").flatMap(checks::text).orElse(""),
                arrival);
        List<Reading.Interval> intervals = values.read(at);
        return Optional.of(new Reading(
                subject,
                metric.get(),
                values.baseUnit(),
                source.get(),
                intervals,
                at.field("value").isPresent() && values.hasNoFutureInterval(intervals),
                problem,
                at.field("kind").flatMap(kind -> kind(kind, metric.get())).orElse(null)));
    }

    private Optional<CarbonKind> kind(LocatedValue at, String metric) {
        Optional<CarbonKind> kind = CarbonKind.byId(at.value().asText());
        if (!metric.equals(Metric.CARBON.id())) {
            checks.add(at.wrong(ErrorCodes.VALUE, "only " + Metric.CARBON.id() + " has a kind", "Leave it out"));
        } else if (kind.isEmpty()) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "it must be " + CarbonKind.CHOICES,
                    "Write what the source's documentation says, or leave it out"));
        }
        return kind;
    }

    private ReadingSubject subject(LocatedValue at) {
        Optional<LocatedValue> selector = at.field("selector");
        boolean named = at.field("cluster").isPresent() || at.field("component").isPresent();
        if (named == selector.isPresent()) {
            checks.add(at.problem(
                    ErrorCodes.MISSING,
                    "does not say what it is about",
                    "a reading has either a cluster or a component, or else a selector",
                    "Write cluster: NAME"));
        }

        return new ReadingSubject(
                at.field("cluster").flatMap(checks::dnsLabel).orElse(null),
                selector.map(this::labels).orElse(null),
                at.field("component").flatMap(this::component).orElse(null),
                at.field("nodes")
                        .map(this::labels)
                        .filter(labels -> !labels.isEmpty())
                        .orElse(null));
    }

    private Map<String, String> labels(LocatedValue at) {
        Map<String, String> labels = checks.texts(at);
        if (labels.size() > MAX_LABELS || labels.toString().length() > MAX_LABELS * 128) {
            checks.add(at.problem(
                    ErrorCodes.VALUE,
                    "is too long",
                    "it may have " + MAX_LABELS + " labels",
                    "Select by fewer labels"));
        }
        return labels;
    }

    private Optional<ComponentKey> component(LocatedValue at) {
        List<String> parts = List.of(at.value().asText().split("/", -1));
        if (parts.size() < 2 || parts.size() > 3 || !parts.stream().allMatch(DnsLabel::is)) {
            checks.add(at.wrong(
                    ErrorCodes.NAME,
                    "it must be APPLICATION/COMPONENT or NAMESPACE/APPLICATION/COMPONENT",
                    "Write component: shop/web"));
            return Optional.empty();
        }
        return Optional.of(new AppKey(parts.get(0), parts.get(parts.size() - 2)).component(parts.getLast()));
    }

    private Optional<String> source(LocatedValue at) {
        if (Fact.OTHER_SOURCES.contains(at.value().asText())) {
            checks.add(at.wrong(
                    ErrorCodes.NAME, "this name is kept for values that are no readings", "Choose another name"));
        }
        return checks.dnsLabel(at);
    }

    private Optional<String> metric(LocatedValue at, boolean ofComponent) {
        Optional<String> id =
                checks.text(at).map(text -> Metric.named(text).map(Metric::id).orElse(text));
        if (id.isEmpty()) {
            return id;
        }
        if (ofComponent && TrafficMetric.of(id.get()).isPresent()) {
            return id;
        }
        String hint = Metric.hint(id.get());
        if (ofComponent != Set.of(ServiceReading.LATENCY, ServiceReading.ERRORS).contains(id.get())) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE,
                    "components have " + ServiceReading.LATENCY + ", " + ServiceReading.ERRORS
                            + ", traffic.requests.TARGET and traffic.responses.TARGET, and clusters have all other metrics",
                    "Change the metric, or what the reading is about"));
        } else if (!Metric.isId(id.get()) || !hint.isEmpty()) {
            checks.add(at.wrong(
                    ErrorCodes.NAME,
                    "it must be a built-in metric, or a name of your own with a dot, such as water.usage",
                    hint.isEmpty() ? "Write it in lower case, with a dot" : hint));
        } else {
            return id;
        }
        return Optional.empty();
    }
}
