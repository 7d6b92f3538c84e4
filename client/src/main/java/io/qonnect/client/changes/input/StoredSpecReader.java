package io.qonnect.client.changes.input;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.client.store.FederationView;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.tenant.ClusterLimit;
import io.qonnect.kb.tenant.Tenant;
import java.util.List;

/**
 * Reads the spec of a stored wish for an export, which must not drop fields that only another release knows. Decoding a
 * wish skips such fields, but the hash in the wish was computed with them.
 */
public final class StoredSpecReader {
    private StoredSpecReader() {}

    /**
     * Returns the spec of a version that is no deletion.
     *
     * @throws RequestFailed Refused if the spec, as this release has read it, is not what was accepted
     */
    public static ApplicationSpec completeSpec(Wish wish) {
        ApplicationSpec spec = wish.wanted().orElseThrow();
        if (!ApplicationSpecHasher.of(spec).equals(wish.hash())) {
            throw RequestFailed.refused(
                    "Generation " + wish.generation() + " of " + DisplayFormatter.app(wish.application())
                            + " has fields that this version of QONNECT does not know, and would lose them."
                            + " Use the version that Streams runs, or publish the application from its file.");
        }
        return spec;
    }

    /**
     * Returns the spec of a version that is no deletion, prepared for export. An earlier release did not record which
     * cluster names a tenant's limit had added, and the tenant helps to tell them.
     *
     * @throws RequestFailed if the export would lack a field; see {@link #completeSpec}
     */
    public static ApplicationSpec written(FederationView view, Wish wish) {
        AppKey key = wish.application();
        ApplicationSpec spec = completeSpec(wish);
        return ClusterLimit.markDerived(
                spec,
                TenantLimitPredictor.tenant(view, key.namespace())
                        .map(Tenant::clusters)
                        .orElse(List.of()));
    }
}
