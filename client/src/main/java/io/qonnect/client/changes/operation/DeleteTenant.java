package io.qonnect.client.changes.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.problem.SafeText;
import io.qonnect.kb.tenant.TenantResolver;
import java.util.List;

/** Removes the limits of a namespace. Its applications stay. */
public record DeleteTenant(String namespace) implements TenantOperation {
    @Override
    public JsonNode document() {
        return TenantDocumentCodec.deletion(namespace);
    }

    @Override
    public List<Warning> check(FederationView view) {
        if (TenantResolver.declared(view.tenants(), namespace).isEmpty()) {
            throw RequestFailed.notFound("There is no tenant " + SafeText.quoted(namespace) + ".");
        }
        return List.of();
    }
}
