package io.qonnect.admission.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.DeclaredPool;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodeAutoscalingLimits;
import io.qonnect.kb.cluster.SecretScope;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.link.Connectivity;
import io.qonnect.kb.problem.DidYouMean;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reading.LenientMetricValueParser;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a cluster registration (YAML or JSON) from untrusted input. Unknown fields and metrics are kept for
 * compatibility with newer tools, but likely misspellings of known metrics are rejected.
 */
public final class ClusterReader {

    private static final List<String> FIELDS = List.of(
            "name",
            "tier",
            "region",
            "gatewayAddress",
            "labels",
            "facts",
            "cordoned",
            "draining",
            "forgotten",
            "forced",
            "elastic",
            "pools",
            "prices",
            "connectivity",
            "revoked",
            "secrets");
    private static final Map<String, SecretScope> SCOPES =
            new TreeMap<>(Map.of("All", SecretScope.All, "Named", SecretScope.Named));
    private static final List<String> METRICS = Arrays.stream(Metric.values())
            .filter(Metric::isNodeMetric)
            .map(Metric::id)
            .toList();

    /**
     * Matches a host name or an IP address without a port. Host names and IPv4 addresses have no colon and IPv6
     * addresses at least two, so a single colon indicates a port.
     */
    private static final Pattern ADDRESS =
            Pattern.compile("[A-Za-z0-9.-]{1,253}|[0-9A-Fa-f]{0,4}(:[0-9A-Fa-f]{0,4}){2,8}((\\.[0-9]{1,3}){3})?");

    private final ValueChecks checks = new ValueChecks(new ProblemCollector());

    private ClusterReader() {}

    /**
     * Returns the registration, or all of its problems.
     *
     * @param key the record's key, which must be the cluster's name; null = there is no record yet
     */
    public static ReadResult<ClusterRegistration> read(@Nullable String key, byte[] bytes) {
        DocumentParseResult inspected = StrictDocumentParser.inspect(bytes);
        LocatedValue document = inspected.orNull();
        ClusterReader reader = new ClusterReader();
        Optional<ClusterRegistration> registration = document != null && reader.checks.isObject(document)
                ? reader.registration(key, document)
                : Optional.empty();
        List<Problem> problems = new ArrayList<>(inspected.problems());
        problems.addAll(reader.checks.problems().list());
        return problems.isEmpty() && registration.isPresent()
                ? ReadResult.ok(registration.get())
                : ReadResult.refused(problems.subList(0, Math.min(problems.size(), ProblemCollector.MAX_PROBLEMS)));
    }

    private Optional<ClusterRegistration> registration(@Nullable String key, LocatedValue at) {
        Optional<LocatedValue> nameAt = checks.required(at, "name", "Name the cluster");
        Optional<String> name = nameAt.flatMap(checks::dnsLabel);
        if (key != null && name.isPresent() && !name.get().equals(key)) {
            checks.add(nameAt.orElse(at)
                    .wrong(
                            ErrorCodes.KEY_MISMATCH,
                            "it must be the record's key",
                            "Write the name as the record's key"));
        }
        Map<String, Tier> tiers = new LinkedHashMap<>();
        List.of(Tier.cloud, Tier.fog, Tier.edge).forEach(t -> tiers.put(t.name(), t));
        Optional<Tier> tier =
                checks.required(at, "tier", "Write tier: cloud, fog or edge").flatMap(t -> checks.oneOf(t, tiers));
        Optional<String> region = at.field("region").flatMap(checks::text);
        Optional<String> address = at.field("gatewayAddress").flatMap(this::address);
        Map<String, String> labels = at.field("labels").map(checks::texts).orElse(Map.of());
        Map<String, String> facts = at.field("facts").map(this::facts).orElse(Map.of());
        boolean cordoned = flag(at, "cordoned");
        boolean draining = flag(at, "draining");
        boolean forgotten = flag(at, "forgotten");
        boolean forced = flag(at, "forced");
        Optional<NodeAutoscalingLimits> elastic =
                at.field("elastic").flatMap(new NodeAutoscalingLimitsReader(checks)::read);
        Optional<Connectivity> connectivity =
                at.field("connectivity").flatMap(new ClusterConnectivityReader(checks)::read);
        Map<String, DeclaredPool> pools =
                at.field("pools").map(new DeclaredPoolReader(checks)::read).orElse(Map.of());
        Map<String, String> prices =
                at.field("prices").map(new NodePriceReader(checks)::read).orElse(Map.of());
        boolean revoked = flag(at, "revoked");
        Optional<SecretScope> secrets = at.field("secrets").flatMap(scope -> checks.oneOf(scope, SCOPES));
        if (name.isEmpty() || tier.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ClusterRegistration(
                name.get(),
                tier.get(),
                region.orElse(null),
                address.orElse(null),
                labels,
                facts,
                cordoned,
                draining,
                forgotten,
                forced,
                elastic.orElse(null),
                pools,
                prices,
                connectivity.orElse(null),
                revoked,
                secrets.orElse(null),
                extra(at)));
    }

    private Optional<String> address(LocatedValue at) {
        Optional<String> text = checks.text(at);
        if (text.isPresent() && !ADDRESS.matcher(text.get()).matches()) {
            checks.add(at.wrong(
                    ErrorCodes.VALUE, "it must be a host name or an IP address", "Write it without scheme and port"));
            return Optional.empty();
        }
        return text;
    }

    private boolean flag(LocatedValue registration, String field) {
        return registration.field(field).map(this::flag).orElse(false);
    }

    private boolean flag(LocatedValue at) {
        if (!at.value().isBoolean()) {
            checks.add(at.wrong(ErrorCodes.TYPE, "it must be true or false", "Write " + at.key() + ": true"));
        }
        return at.value().asBoolean();
    }

    private Map<String, String> facts(LocatedValue at) {
        Map<String, String> facts = new LinkedHashMap<>();
        if (checks.isObject(at)) {
            at.fields().forEach(field -> fact(field).ifPresent(text -> facts.put(field.key(), text)));
        }
        return facts;
    }

    private Optional<String> fact(LocatedValue at) {
        Optional<Metric> metric = Metric.byId(at.key());
        String guess = metric.isPresent() ? "" : DidYouMean.hint(at.key(), METRICS);
        if (!guess.isEmpty()) {
            checks.add(at.problem(
                    ErrorCodes.UNKNOWN_FIELD, "is not known", "metrics are " + String.join(", ", METRICS), guess));
        }
        if (metric.filter(Metric::isNodeMetric).isEmpty()) {
            return checks.text(at);
        }
        String text = at.value().isContainerNode() ? "" : at.value().asText();
        ParsedQuantity<String> parsed = LenientMetricValueParser.toStoredForm(at.key(), text);
        if (!parsed.isOk()) {
            checks.add(at.problem(ErrorCodes.UNIT, parsed.found(), parsed.allowed(), "Write the value with its unit"));
        }
        return parsed.value();
    }

    private static Map<String, JsonNode> extra(LocatedValue at) {
        Map<String, JsonNode> extra = new LinkedHashMap<>();
        at.fields().stream().filter(f -> !FIELDS.contains(f.key())).forEach(f -> extra.put(f.key(), f.value()));
        return extra;
    }
}
