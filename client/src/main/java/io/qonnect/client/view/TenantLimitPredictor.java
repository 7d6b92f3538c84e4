package io.qonnect.client.view;

import io.qonnect.client.RequestFailed;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.reader.Problem;
import io.qonnect.kb.tenant.QuotaUsage;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantCheck;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Predicts how the limits of a namespace ({@link Tenant}) affect an application that is about to be published. The
 * Streams process makes the final check, and may decide differently if another change arrives first.
 */
public final class TenantLimitPredictor {
    private TenantLimitPredictor() {}

    /** Returns the limits of a namespace; empty = it has none. */
    public static Optional<Tenant> tenant(FederationView view, String namespace) {
        return Optional.ofNullable(view.tenants().get(namespace)).filter(tenant -> !tenant.deleted());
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

    /**
     * Returns the application's violations of its namespace's limits; empty = there are none.
     */
    public static List<Problem> problems(FederationView view, Application application) {
        AppKey key = application.key();
        Optional<Wish> before = Optional.ofNullable(view.wishes().get(key));
        return tenant(view, key.namespace())
                .filter(tenant -> !before.map(Wish::hash).equals(Optional.of(hash(view, application))))
                .map(tenant -> TenantCheck.problems(
                        tenant,
                        application.spec(),
                        QuotaUsage.of(wishesOf(view, key.namespace())
                                .filter(wish -> !wish.application().equals(key))),
                        QuotaUsage.of(before.stream())))
                .orElse(List.of());
    }

    /** Fails if the application violates its namespace's limits. */
    public static void requireWithinLimits(FederationView view, Application application) {
        List<Problem> problems = problems(view, application);
        if (!problems.isEmpty()) {
            throw RequestFailed.refused(problems.stream().map(Problem::sentence).toList());
        }
    }

    /** Returns the newest version of each application in a namespace, including deletions. */
    public static Stream<Wish> wishesOf(FederationView view, String namespace) {
        return view.wishes().values().stream()
                .filter(wish -> wish.application().namespace().equals(namespace));
    }
}
