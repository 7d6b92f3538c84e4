package io.qonnect.client.changes.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.client.changes.ChangeRefusal;
import io.qonnect.client.changes.warning.TenantWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.reason.WarningCode;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import java.util.ArrayList;
import java.util.List;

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
        return warnings;
    }
}
