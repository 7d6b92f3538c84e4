package io.qonnect.admission.tenant;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.allow.HostNames;
import io.qonnect.admission.allow.Need;
import io.qonnect.admission.allow.RestrictedPodScanner;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterOverride;
import io.qonnect.kb.application.ClusterOverrides;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.Allowance;
import io.qonnect.kb.tenant.Tenant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks what the objects of an application need beyond their namespace against the lists of their tenant. */
final class TenantObjectCheck {
    /** Entries that a list takes and that are safe in a command. Other text is in no refusal's command. */
    private static final Pattern ENTRY = Pattern.compile("\\*|(\\*\\.)?[-A-Za-z0-9_./]{1,320}+\\*?");

    private final Tenant tenant;

    private TenantObjectCheck(Tenant tenant) {
        this.tenant = tenant;
    }

    /** Returns every violation, without a limit on their number, because the caller drops those that are kept. */
    static List<TenantViolation> violations(Tenant tenant, ApplicationSpec spec) {
        TenantObjectCheck check = new TenantObjectCheck(tenant);
        return spec.components().stream()
                .flatMap(component -> component.manifests().stream()
                        .flatMap(object -> check.needs(object, ClusterOverrides.of(spec, component))
                                .filter(need -> !check.isAllowed(need))
                                .map(need -> check.violation(object, need))))
                .toList();
    }

    /** Returns the needs of an object, and those that its patches add in any cluster. */
    private Stream<Need> needs(JsonNode object, List<ClusterOverride> overrides) {
        List<Need> written = needs(object);
        return Stream.concat(
                written.stream(),
                overrides.stream()
                        .map(override -> override.applyTo(object))
                        .filter(patched -> !patched.equals(object))
                        .flatMap(patched -> needs(patched).stream())
                        .filter(need -> !written.contains(need))
                        .distinct());
    }

    private List<Need> needs(JsonNode object) {
        return Stream.concat(
                        ObjectScanner.needs(object, tenant.namespace()).stream(),
                        tenant.restricted() ? RestrictedPodScanner.needs(object) : Stream.empty())
                .toList();
    }

    private boolean isAllowed(Need need) {
        return switch (need.rule()) {
            case Need.HOSTS -> isOwnHost(need.name());
            case Need.KINDS -> tenant.kinds().contains(need.name());
            default ->
                allowance(need)
                        .filter(list -> tenant.allows(list, need.name())
                                || (list == Allowance.Destinations && isOwnHost(need.name())))
                        .isPresent();
        };
    }

    private boolean isOwnHost(String host) {
        return HostNames.isPlain(host) && tenant.hasHost(host);
    }

    private static Optional<Allowance> allowance(Need need) {
        return Stream.of(Allowance.values())
                .filter(list -> list.field().equals(need.rule()))
                .findFirst();
    }

    private TenantViolation violation(JsonNode object, Need need) {
        boolean isHost = need.rule().equals(Need.HOSTS);
        String title =
                object.path("kind").asText() + " " + object.at("/metadata/name").asText();
        Problem problem = Problem.atPath(
                isHost ? ErrorCodes.TENANT_HOST : ErrorCodes.TENANT_OBJECT,
                SafeText.plain(title, 200),
                need.found(),
                isHost ? allowedHosts(need.name()) : reason(need),
                isHost ? hostFix(need.name()) : fix(need));
        // the first release took any text that ends like one of the tenant's host names
        boolean passedAsOwnHost = isHost && tenant.hasHost(need.name());
        return new TenantViolation(
                problem,
                new TenantViolation.Use(need.rule(), need.name(), need.value()),
                need.refusedByEveryRelease() && !passedAsOwnHost,
                1);
    }

    private String allowedHosts(String host) {
        if (!host.equals(Need.ALL) && !HostNames.isPlain(host)) {
            return "a tenant may use only plain DNS names, because other text may match a neighbour's names";
        }
        return "the tenant " + tenant.namespace()
                + (tenant.hosts().isEmpty() ? " has none" : " has only " + String.join(", ", tenant.hosts()));
    }

    private String hostFix(String host) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        return "Use one of its own"
                + (HostNames.isPlain(host) ? askOperator("--hosts ", "spec.hosts", tenant.hosts(), name) : "");
    }

    private String reason(Need need) {
        if (need.rule().equals(Need.POD_SECURITY)) {
            return "the tenant " + tenant.namespace() + " is held to the Pod Security profile \"restricted\"";
        }
        return need.rule().equals(Need.REFUSED)
                ? "a tenant may not use that, because " + need.risk()
                : "the tenant " + tenant.namespace() + " needs permission for that, because " + need.risk();
    }

    private String fix(Need need) {
        if (need.rule().equals(Need.POD_SECURITY)) {
            return "Change the pod, or ask an operator to run `qonnect set tenant " + tenant.namespace()
                    + " --pod-security baseline`";
        }
        if (need.rule().equals(Need.KINDS)) {
            return "Remove it" + askOperator("--kinds ", "spec.kinds", tenant.kinds(), need.name());
        }
        return "Remove it"
                + allowance(need)
                        .map(list -> askOperator(
                                "--allow " + list.field() + "=",
                                "spec.allow." + list.field(),
                                tenant.allowed(list),
                                need.name()))
                        .orElse("");
    }

    /** Says how to extend a list. The command repeats the present entries, because it replaces the list. */
    private String askOperator(String option, String field, List<String> present, String entry) {
        if (!ENTRY.matcher(entry).matches()) {
            return "";
        }
        String entries = Stream.concat(present.stream(), Stream.of(entry)).collect(Collectors.joining(","));
        String quoted = entries.matches("[-\\w./,]*+") ? entries : "'" + entries.replace("'", "'\\''") + "'";
        return ", or ask an operator to run `qonnect set tenant %s %s%s` or to add \"%s\" to %s of its Tenant resource"
                .formatted(tenant.namespace(), option, quoted, entry, field);
    }
}
