package io.qonnect.gateway.api;

import io.qonnect.admission.tenant.QuotaUsage;
import io.qonnect.admission.tenant.TenantCheck;
import io.qonnect.client.status.TenantStatus;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.DnsLabel;
import io.qonnect.kb.tenant.Tenant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The operation that lists the limits and the use of the namespaces that a user may view. */
final class TenantQueryHandlers {
    private static final int MAX_KEPT_LISTED = 20;

    private final FederationModel model;

    /**
     * A tenant as {@code get tenants} has it, with what its applications keep.
     *
     * @param kept the first few uses that running applications have although the tenant does not allow them
     * @param keptTotal the number of all such uses
     */
    record TenantDetail(Tenant tenant, QuotaUsage used, int applications, List<KeptUse> kept, int keptTotal) {}

    record KeptUse(AppKey application, String found) {}

    private record Snapshot(List<Tenant> tenants, Map<String, List<Wish>> running) {}

    TenantQueryHandlers(FederationModel model) {
        this.model = model;
    }

    ApiReply list(ApiRequest request) {
        Snapshot snapshot = model.read(state -> {
            Map<String, List<Wish>> running = TenantStatus.runningByNamespace(state.view());
            // a team sees the limits that its namespace inherits even before it has published anything
            List<String> namespaces = Stream.of(
                            running.keySet().stream(),
                            request.rights().view().names().stream(),
                            request.text("namespace").stream())
                    .flatMap(names -> names)
                    .filter(DnsLabel::is)
                    .toList();
            return new Snapshot(TenantStatus.tenants(state.view(), namespaces), running);
        });
        ResultPage<Tenant> page = ResultPage.of(
                request, snapshot.tenants().stream().filter(tenant -> isShown(tenant, request)), Tenant::namespace);
        // the manifests are read only for one page, and without holding the model
        return ApiReply.json(new ResultPage<>(
                page.items().stream()
                        .map(tenant -> detail(tenant, snapshot.running().getOrDefault(tenant.namespace(), List.of())))
                        .toList(),
                page.total(),
                page.next()));
    }

    private static boolean isShown(Tenant tenant, ApiRequest request) {
        String name = tenant.namespace();
        boolean visible = name.equals(Tenant.DEFAULT)
                ? request.rights().view().all()
                : request.rights().mayView(name);
        return visible && request.matchesFilter("namespace", name) && request.matchesSearch(name);
    }

    private static TenantDetail detail(Tenant tenant, List<Wish> running) {
        List<KeptUse> kept = running.stream()
                .flatMap(wish -> TenantCheck.violations(tenant, wish.wanted().orElseThrow()).stream()
                        .map(violation -> new KeptUse(wish.application(), violation.summary())))
                .distinct()
                .toList();
        return new TenantDetail(
                tenant,
                TenantStatus.of(tenant, running).used(),
                running.size(),
                kept.subList(0, Math.min(kept.size(), MAX_KEPT_LISTED)),
                kept.size());
    }
}
