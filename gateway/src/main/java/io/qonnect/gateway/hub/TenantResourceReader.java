package io.qonnect.gateway.hub;

import com.fasterxml.jackson.databind.util.RawValue;
import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.admission.tenant.TenantDocumentCodec;
import io.qonnect.client.changes.warning.TenantWarnings;
import io.qonnect.client.reason.Warning;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.store.FederationView;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.tenant.Tenant;
import java.util.List;

/** Reads a Tenant resource for the reconciler and the webhook. */
final class TenantResourceReader {
    private TenantResourceReader() {}

    /** Returns the limits that a resource asks for. The API server has filled in the defaults of the definition. */
    static ReadResult<Tenant> read(HubResource resource) {
        byte[] document = Json.bytes(
                TenantDocumentCodec.head(resource.name()).putRawValue("spec", new RawValue(resource.spec())));
        ReadResult<Tenant> read = TenantDocumentCodec.read(StrictDocumentParser.inspect(document), 0);
        return read.isOk()
                ? read
                : ReadResult.refused(
                        read.problems().stream().map(Problem::withoutPosition).toList());
    }

    /** Returns the probable mistakes in a tenant. No other tenant is named, since a team may be allowed to read its own. */
    static List<String> warnings(Tenant tenant, FederationModel model) {
        return model
                .read(state -> TenantWarnings.of(
                        tenant, state.view().clusters().values(), state.view().tenants(), false))
                .stream()
                .map(Warning::message)
                .toList();
    }

    /** Returns how many applications are limited by the tenant of this name. */
    static long applicationsUnder(String name, FederationModel model) {
        return model.read(state -> state.view().wishes().values().stream()
                .filter(wish ->
                        !wish.deleted() && limits(name, wish.application().namespace(), state.view()))
                .count());
    }

    /** Whether a namespace gets its limits from the tenant of this name. */
    static boolean limits(String name, String namespace, FederationView view) {
        return TenantLimitPredictor.tenant(view, namespace)
                .filter(tenant -> tenant.declaredName().equals(name))
                .isPresent();
    }
}
