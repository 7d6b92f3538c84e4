package io.qonnect.client.analysis.doctor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.tenant.EarlierVersions;
import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.admission.tenant.QuotaResource;
import io.qonnect.admission.tenant.QuotaUsage;
import io.qonnect.admission.tenant.TenantCheck;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.admission.tenant.TenantViolation;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.client.analysis.doctor.Finding.Area;
import io.qonnect.client.reason.RunbookEntry;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Allowance;
import io.qonnect.kb.tenant.Tenant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports what applications keep although their tenant does not allow it, and tenants that are above their quota. */
final class TenantChecks {
    /**
     * A use that an application keeps.
     *
     * @param holder the application or its kept version, as the subject of a sentence
     */
    private record KeptUse(AppKey application, String holder, TenantViolation violation) {}

    private final DiagnosisInput snapshot;
    private final Tenant tenant;

    private TenantChecks(DiagnosisInput snapshot, Tenant tenant) {
        this.snapshot = snapshot;
        this.tenant = tenant;
    }

    static List<Finding> of(DiagnosisInput snapshot, KeptVersions kept) {
        Map<String, List<Wish>> byNamespace = snapshot.view().wishes().values().stream()
                .sorted(Comparator.comparing(Wish::application))
                .collect(Collectors.groupingBy(
                        wish -> wish.application().namespace(), TreeMap::new, Collectors.toList()));
        List<Finding> findings = new ArrayList<>();
        byNamespace.forEach((namespace, wishes) -> TenantLimitPredictor.tenant(snapshot.view(), namespace)
                .map(tenant -> new TenantChecks(snapshot, tenant))
                .ifPresent(checks -> {
                    findings.addAll(checks.aboveQuota(QuotaUsage.of(wishes.stream())));
                    findings.addAll(checks.keptUses(wishes, kept));
                }));
        return findings;
    }

    private List<Finding> aboveQuota(QuotaUsage used) {
        return Stream.of(QuotaResource.values())
                .filter(resource -> resource.isExceeded(tenant, used))
                .map(resource -> Finding.warning(
                                Area.applications,
                                "The applications of the tenant " + tenant.namespace() + " can ask for "
                                        + resource.phrase(resource.amount(used)) + ", and its quota is "
                                        + resource.text(resource.limit(tenant).orElseThrow())
                                        + ". They keep that, and get no more.",
                                "Request less, or "
                                        + change(
                                                "--" + resource.field() + " ",
                                                "quota." + resource.field(),
                                                resource.text(resource.amount(used))),
                                RunbookEntry.USE_KEPT)
                        .withSubjects(Subject.tenant(tenant.namespace())))
                .toList();
    }

    private List<Finding> keptUses(List<Wish> wishes, KeptVersions kept) {
        List<KeptUse> uses =
                wishes.stream().flatMap(wish -> usesOf(wish, kept).stream()).toList();
        Map<String, List<String>> missing = uses.stream()
                .map(use -> use.violation().use())
                .distinct()
                .filter(use -> !use.name().contains("*") && canBeListed(use))
                .collect(Collectors.groupingBy(
                        TenantViolation.Use::rule, Collectors.mapping(TenantViolation.Use::name, Collectors.toList())));
        return uses.stream()
                .map(use -> Finding.warning(
                                Area.applications,
                                use.holder() + " keeps what the tenant " + tenant.namespace() + " does not allow: "
                                        + use.violation().summary() + ".",
                                action(use.violation(), missing),
                                RunbookEntry.USE_KEPT)
                        .withSubjects(Subject.of(use.application()), Subject.tenant(tenant.namespace())))
                .distinct()
                .toList();
    }

    /** Returns the uses of the current version, and each further use with the newest kept version that has it. */
    private List<KeptUse> usesOf(Wish wish, KeptVersions kept) {
        String app = DisplayFormatter.app(wish.application());
        List<KeptUse> uses = new ArrayList<>();
        Set<TenantViolation.Use> named = new HashSet<>();
        for (TenantViolation violation :
                wish.wanted().map(spec -> TenantCheck.violations(tenant, spec)).orElse(List.of())) {
            named.add(violation.use());
            uses.add(new KeptUse(wish.application(), app, violation));
        }
        EarlierVersions.of(tenant, wish, kept.of(wish.application()))
                .violations()
                .forEach((generation, violations) -> violations.stream()
                        .filter(violation -> named.add(violation.use()))
                        .forEach(violation -> uses.add(new KeptUse(
                                wish.application(),
                                "For a rollback to version " + generation + ", " + app,
                                violation))));
        return uses;
    }

    /** Whether a tenant can have the name of a use in the list of its rule. The reader of tenants decides that. */
    private boolean canBeListed(TenantViolation.Use use) {
        ObjectNode document =
                TenantDocumentCodec.of(Tenant.builder(tenant.namespace(), 0).build());
        document.withObject(Allowance.fields().contains(use.rule()) ? "/spec/allow" : "/spec")
                .putArray(use.rule())
                .add(use.name());
        return listOf(use.rule()).isPresent()
                && TenantDocumentCodec.read(StrictDocumentParser.inspect(Json.bytes(document)), 0)
                        .isOk();
    }

    /**
     * Returns what to do about a use. An option replaces its whole list, so the command has the present names and all
     * that the namespace lacks: the commands of two findings then do not undo each other. A wildcard is only in the command of the finding that needs it.
     */
    private String action(TenantViolation violation, Map<String, List<String>> missing) {
        String rule = violation.use().rule();
        Optional<List<String>> present = listOf(rule).filter(any -> canBeListed(violation.use()));
        if (present.isEmpty()) {
            return "Nothing stops, but no setting allows this for others. "
                    + violation.problem().fix() + ".";
        }
        String names = Stream.of(
                        present.get(),
                        missing.getOrDefault(rule, List.of()),
                        List.of(violation.use().name()))
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
        return "Nothing stops. To allow it for the whole tenant, "
                + (Allowance.fields().contains(rule)
                        ? change("--allow " + rule + "=", "allow." + rule, names)
                        : change("--" + rule + " ", rule, names));
    }

    /** Returns the tenant's list of a rule; empty = no list allows uses of this rule. */
    private Optional<List<String>> listOf(String rule) {
        return switch (rule) {
            case "hosts" -> Optional.of(tenant.hosts());
            case "kinds" -> Optional.of(tenant.kinds());
            default ->
                Stream.of(Allowance.values())
                        .filter(list -> list.field().equals(rule))
                        .findFirst()
                        .map(tenant::allowed);
        };
    }

    /** Says how to give a field of the tenant a value: by a command, or in the resource of the hub that owns it. */
    private String change(String option, String field, String value) {
        return tenant.owner() != null && !tenant.inherited()
                ? "set spec." + field + " of its Tenant resource in " + tenant.owner() + " to " + value + "."
                : "run `"
                        + snapshot.commands()
                                .of("set tenant " + tenant.namespace() + " " + option
                                        + SuggestedCommandFormatter.shellQuote(value))
                        + "`.";
    }
}
