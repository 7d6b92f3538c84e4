package io.qonnect.client.changes.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.tenant.QuotaResource;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.warning.TenantWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.status.TenantStatus;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Sets the limits of a namespace. */
public record SetTenant(String namespace, JsonNode document) implements TenantOperation {
    @Override
    public List<Warning> check(FederationView view) {
        Tenant tenant = ChangeRefusal.requireGenerated(
                TenantDocumentCodec.read(StrictDocumentParser.inspect(Json.bytes(document)), 0));
        List<Warning> warnings = new ArrayList<>();
        TenantLimitPredictor.tenant(view, namespace)
                .filter(Tenant::inherited)
                .ifPresent(inherited -> warnings.add(WarningCode.LIMITS_COPIED.of(Tenant.DEFAULT, namespace)));
        if (namespace.equals("default")) {
            warnings.add(WarningCode.NOT_THE_DEFAULT_TENANT.of(Tenant.DEFAULT));
        }
        warnings.addAll(TenantWarnings.of(tenant, view.clusters().values(), view.tenants(), true));
        TenantStatus.runningByNamespace(view).entrySet().stream()
                .filter(running -> appliesTo(view, running.getKey()))
                .sorted(Map.Entry.comparingByKey())
                .forEach(running ->
                        warnings.addAll(aboveQuota(running.getKey(), TenantStatus.of(tenant, running.getValue()))));
        return warnings;
    }

    /** Whether these limits bind a namespace. Those of the default tenant bind each namespace without a tenant. */
    private boolean appliesTo(FederationView view, String other) {
        return namespace.equals(Tenant.DEFAULT)
                ? TenantLimitPredictor.tenant(view, other)
                        .map(Tenant::inherited)
                        .orElse(true)
                : namespace.equals(other);
    }

    private static List<Warning> aboveQuota(String namespace, TenantStatus status) {
        return Stream.of(QuotaResource.values())
                .filter(resource -> resource.isExceeded(status.tenant(), status.used()))
                .map(resource -> WarningCode.TENANT_ABOVE_QUOTA.of(
                        namespace,
                        resource.phrase(resource.amount(status.used())),
                        resource.text(resource.limit(status.tenant()).orElseThrow())))
                .toList();
    }
}
