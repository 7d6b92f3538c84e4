package io.qonnect.client.status;

import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the limits and the applications of a namespace in a view, and predicts how the limits change an application. */
public final class TenantLimitPredictor {
    private TenantLimitPredictor() {}

    /** Returns the limits of a namespace; empty = it has none. */
    public static Optional<Tenant> tenant(FederationView view, String namespace) {
        return TenantResolver.of(view.tenants(), namespace);
    }

    /**
     * Returns the application as it would be stored: with its components restricted to the clusters that its namespace
     * may use.
     */
    public static Application accepted(FederationView view, Application application) {
        return tenant(view, application.key().namespace())
                .map(tenant -> tenant.restrictToClusters(application))
                .orElse(application);
    }

    /** Returns the content hash that the application would have once accepted. */
    public static String hash(FederationView view, Application application) {
        return ApplicationSpecHasher.of(accepted(view, application).spec());
    }

    /** Returns the newest version of each application in a namespace, including deletions. */
    public static Stream<Wish> wishesOf(FederationView view, String namespace) {
        return view.wishes().values().stream()
                .filter(wish -> wish.application().namespace().equals(namespace));
    }
}
