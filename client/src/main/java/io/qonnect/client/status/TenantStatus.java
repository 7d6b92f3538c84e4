package io.qonnect.client.status;

import io.qonnect.admission.tenant.QuotaUsage;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A namespace's limits, with the most that its applications can ask for. The default tenant itself uses nothing: each
 * namespace under it has a status of its own.
 */
public record TenantStatus(Tenant tenant, QuotaUsage used) {
    public static List<TenantStatus> all(FederationView view) {
        Map<String, List<Wish>> running = runningByNamespace(view);
        return tenants(view, running.keySet()).stream()
                .filter(tenant -> view.visibility().showsNamespace(tenant.namespace()))
                .map(tenant -> of(tenant, running.getOrDefault(tenant.namespace(), List.of())))
                .toList();
    }

    public static TenantStatus of(Tenant tenant, List<Wish> applications) {
        return new TenantStatus(tenant, QuotaUsage.of(applications.stream()));
    }

    /** Returns the declared tenants, and the limits of those given namespaces that inherit the default, by name. */
    public static List<Tenant> tenants(FederationView view, Collection<String> namespaces) {
        return Stream.concat(TenantResolver.allDeclared(view.tenants()).map(Tenant::namespace), namespaces.stream())
                .distinct()
                .flatMap(name -> TenantLimitPredictor.tenant(view, name).stream())
                .sorted(Comparator.comparing(Tenant::namespace))
                .toList();
    }

    /** Returns the current versions of the applications that are not deleted, by namespace. */
    public static Map<String, List<Wish>> runningByNamespace(FederationView view) {
        return view.wishes().values().stream()
                .filter(wish -> !wish.deleted())
                .sorted(Comparator.comparing(Wish::application))
                .collect(Collectors.groupingBy(wish -> wish.application().namespace()));
    }
}
