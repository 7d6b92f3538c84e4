package io.qonnect.admission.tenant;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.admission.document.DocumentParseResult;
import io.qonnect.admission.document.LocatedValue;
import io.qonnect.admission.document.ValueChecks;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Allowance;
import io.qonnect.kb.tenant.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads and writes the record of the topic {@code specs} that sets the limits of a namespace. Limits share the topic
 * with applications, so that the stage that validates applications sees changes to both in a single order.
 */
public final class TenantDocumentCodec {
    public static final String KIND = "Tenant";
    private static final String LABEL = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";
    private static final int MAX_NAME_LENGTH = 253;
    private static final Pattern HOST = Pattern.compile("(\\*\\.)?" + LABEL + "(\\." + LABEL + ")*");
    private static final Pattern CUSTOM_KIND = Pattern.compile("[A-Z][A-Za-z0-9]*(\\." + LABEL + ")+");

    private static final Pattern ALLOWED_NAME = Pattern.compile("\\*|[!-~&&[^*,]]+\\*?");
    private static final Pattern PERCENT = Pattern.compile("([0-9]{1,4})%");
    private static final int MAX_ROLLOUT_PERCENT = 1000;

    private final ValueChecks checks = new ValueChecks(new ProblemCollector());

    private TenantDocumentCodec() {}

    /** Returns the key of a namespace's tenant record. The key cannot collide with an application's key. */
    public static String key(String namespace) {
        return "tenant:" + namespace;
    }

    /** Whether a document has the apiVersion and kind of a tenant. The rest of it may be invalid. */
    public static boolean isTenant(DocumentParseResult inspected) {
        return inspected
                .document()
                .map(LocatedValue::value)
                .filter(root -> root.path("apiVersion").asText().equals(ApplicationReader.API_VERSION)
                        && root.path("kind").asText().equals(KIND))
                .isPresent();
    }

    /** Returns the document that removes the limits of a namespace. */
    public static ObjectNode deletion(String namespace) {
        return head(namespace).put("deleted", true);
    }

    /** Returns the document that sets the tenant's limits when it is published to the topic {@code specs}. */
    public static ObjectNode of(Tenant tenant) {
        ObjectNode document = head(tenant.namespace());
        ObjectNode spec = document.putObject("spec");
        tenant.clusters().forEach(spec.putArray("clusters")::add);
        tenant.hosts().forEach(spec.putArray("hosts")::add);
        tenant.kinds().forEach(spec.putArray("kinds")::add);
        ObjectNode quota = spec.putObject("quota");
        Optional.ofNullable(tenant.quota().components()).ifPresent(count -> quota.put("components", count));
        Optional.ofNullable(tenant.quota().cpuMillis()).ifPresent(millis -> quota.put("cpu", QuotaUsage.cpu(millis)));
        Optional.ofNullable(tenant.quota().memoryBytes())
                .ifPresent(bytes -> quota.put("memory", QuotaUsage.memory(bytes)));
        // fields that are not used are left out, because earlier releases refuse a document with unknown fields
        Optional.ofNullable(tenant.quota().storageBytes())
                .ifPresent(bytes -> quota.put("storage", QuotaUsage.memory(bytes)));
        if (tenant.restricted()) {
            spec.put("podSecurity", "restricted");
        }
        if (tenant.quota().enforced()) {
            quota.put("enforce", true);
        }
        Optional.ofNullable(tenant.quota().rolloutPercent())
                .ifPresent(percent -> quota.put("rolloutRoom", percent + "%"));
        tenant.allow()
                .forEach((field, names) ->
                        names.forEach(spec.withObjectProperty("allow").putArray(field)::add));
        return document;
    }

    /** Returns a tenant's document that has no spec yet. */
    public static ObjectNode head(String namespace) {
        ObjectNode document = Json.mapper()
                .createObjectNode()
                .put("apiVersion", ApplicationReader.API_VERSION)
                .put("kind", KIND);
        document.putObject("metadata").put("name", namespace);
        return document;
    }

    /** Returns the tenant of an untrusted document, or all of its problems. */
    public static ReadResult<Tenant> read(DocumentParseResult inspected, long generation) {
        TenantDocumentCodec reader = new TenantDocumentCodec();
        Optional<Tenant> tenant =
                inspected.document().filter(reader.checks::isObject).flatMap(root -> reader.tenant(root, generation));
        List<Problem> problems = new ArrayList<>(inspected.problems());
        problems.addAll(reader.checks.problems().list());
        return problems.isEmpty() && tenant.isPresent() ? ReadResult.ok(tenant.get()) : ReadResult.refused(problems);
    }

    private Optional<Tenant> tenant(LocatedValue root, long generation) {
        boolean deleted = root.value().path("deleted").booleanValue();
        checks.fields(root, List.of("apiVersion", "kind", "metadata", deleted ? "deleted" : "spec"), List.of());
        Optional<String> name = checks.required(root, "metadata", "Write metadata: {name: NAMESPACE}")
                .filter(checks::isObject)
                .flatMap(metadata -> checks.required(metadata, "name", "Name the namespace"))
                .flatMap(this::name);
        Optional<LocatedValue> spec = root.field("spec").filter(checks::isObject);
        spec.ifPresent(at -> checks.fields(
                at,
                List.of("clusters", "hosts", "kinds", "quota", "allow", "podSecurity", "deletionPolicy"),
                List.of()));
        spec.flatMap(at -> at.field("deletionPolicy")).ifPresent(this::checkDeletionPolicy);
        List<String> clusters = list(spec, "clusters", checks::dnsLabel);
        List<String> hosts = list(spec, "hosts", at -> matching(at, HOST, "shop.example.org or *.shop.example.org"));
        List<String> kinds = list(spec, "kinds", at -> matching(at, CUSTOM_KIND, "Cluster.postgresql.cnpg.io"));
        Tenant.Quota quota = spec.flatMap(at -> at.field("quota"))
                .filter(checks::isObject)
                .map(this::quota)
                .orElse(Tenant.Quota.NONE);
        Map<String, List<String>> allow =
                allowances(spec.flatMap(at -> at.field("allow")).filter(checks::isObject));
        boolean restricted = spec.flatMap(at -> at.field("podSecurity"))
                .flatMap(at -> checks.oneOf(at, new TreeMap<>(Map.of("baseline", false, "restricted", true))))
                .orElse(false);
        return name.map(namespace -> new Tenant(
                namespace, generation, deleted, clusters, hosts, kinds, quota, allow, null, false, restricted));
    }

    private Optional<String> name(LocatedValue at) {
        return at.value().asText().equals(Tenant.DEFAULT) ? Optional.of(Tenant.DEFAULT) : checks.dnsLabel(at);
    }

    private Map<String, List<String>> allowances(Optional<LocatedValue> allow) {
        allow.ifPresent(at -> checks.fields(at, Allowance.fields(), List.of()));
        return Allowance.fields().stream()
                .collect(Collectors.toMap(
                        field -> field,
                        field -> list(
                                allow,
                                field,
                                at -> matching(
                                        at,
                                        ALLOWED_NAME,
                                        "high, or high-* for all that start with high-, or * for all"))));
    }

    private List<String> list(
            Optional<LocatedValue> spec, String field, Function<LocatedValue, Optional<String>> item) {
        return spec.flatMap(at -> at.field(field)).map(checks::items).orElse(List.of()).stream()
                .flatMap(at -> item.apply(at).stream())
                .distinct()
                .sorted()
                .toList();
    }

    private Optional<String> matching(LocatedValue at, Pattern pattern, String example) {
        Optional<String> text = checks.text(at);
        if (text.filter(name -> name.length() > MAX_NAME_LENGTH
                        || !pattern.matcher(name).matches())
                .isPresent()) {
            checks.add(at.wrong(ErrorCodes.VALUE, "it must be a name such as " + example, ""));
        }
        return text;
    }

    private Tenant.Quota quota(LocatedValue at) {
        checks.fields(at, List.of("components", "cpu", "memory", "storage", "enforce", "rolloutRoom"), List.of());
        return new Tenant.Quota(
                at.field("components")
                        .map(count -> checks.wholeNumber(count, 0, 1_000_000).orElse(0))
                        .orElse(null),
                at.field("cpu")
                        .flatMap(cpu -> amount(cpu, KubernetesQuantityParser::millis))
                        .orElse(null),
                at.field("memory")
                        .flatMap(memory -> amount(memory, KubernetesQuantityParser::units))
                        .orElse(null),
                at.field("storage")
                        .flatMap(storage -> amount(storage, KubernetesQuantityParser::units))
                        .orElse(null),
                at.field("enforce").map(this::isTrue).orElse(false),
                at.field("rolloutRoom").flatMap(this::percent).orElse(null));
    }

    /** Checks a field that only a hub reads, when the tenant's resource is deleted. */
    private void checkDeletionPolicy(LocatedValue at) {
        if (!List.of("Delete", "Orphan").contains(at.value().asText())) {
            checks.add(at.wrong(ErrorCodes.VALUE, "it must be Delete or Orphan", ""));
        }
    }

    private boolean isTrue(LocatedValue at) {
        if (!at.value().isBoolean()) {
            checks.add(at.wrong(ErrorCodes.TYPE, "it must be true or false", ""));
        }
        return at.value().booleanValue();
    }

    private Optional<Integer> percent(LocatedValue at) {
        Matcher written = PERCENT.matcher(at.value().asText());
        if (written.matches() && Integer.parseInt(written.group(1)) <= MAX_ROLLOUT_PERCENT) {
            return Optional.of(Integer.parseInt(written.group(1)));
        }
        checks.add(at.wrong(
                ErrorCodes.VALUE, "it must be a percentage from 0% to " + MAX_ROLLOUT_PERCENT + "%, such as 25%", ""));
        return Optional.empty();
    }

    private Optional<Long> amount(LocatedValue at, Function<String, ParsedQuantity<Long>> parser) {
        ParsedQuantity<Long> parsed = parser.apply(at.value().asText());
        if (!parsed.isOk()) {
            checks.add(at.wrong(ErrorCodes.VALUE, parsed.allowed(), ""));
        }
        return parsed.value();
    }
}
