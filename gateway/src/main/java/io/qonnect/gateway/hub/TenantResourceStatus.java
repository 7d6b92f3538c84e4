package io.qonnect.gateway.hub;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.qonnect.admission.tenant.QuotaUsage;
import io.qonnect.client.status.TenantLimitPredictor;
import io.qonnect.gateway.model.FederationModel;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code status} of a Tenant resource. The fields up to {@code code} mean what they do in {@link ResourceStatus},
 * which reads them back.
 *
 * @param hard the quota that is in force, by resource, as in the status of a ResourceQuota
 * @param used what the namespace's applications request; empty for the default tenant, which has many namespaces
 * @param summary use and quota in one text for each resource, since a column of kubectl shows one field
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TenantResourceStatus(
        long observedGeneration,
        List<ResourceStatus.Condition> conditions,
        ResourceStatus.@Nullable Publication published,
        @Nullable String code,
        Map<String, String> hard,
        Map<String, String> used,
        Map<String, String> summary,
        List<String> warnings) {

    static TenantResourceStatus of(
            HubResource resource,
            TenantPublicationState state,
            ResourceStatus.@Nullable Publication sent,
            FederationModel model,
            Instant now) {
        String name = resource.name();
        Tenant.Quota quota = model.read(
                        present -> TenantResolver.declared(present.view().tenants(), name))
                .map(Tenant::quota)
                .orElse(Tenant.Quota.NONE);
        Map<String, String> hard =
                amounts(quota.components(), quota.cpuMillis(), quota.memoryBytes(), quota.storageBytes());
        Map<String, String> used = name.equals(Tenant.DEFAULT) ? Map.of() : used(model, name);
        Map<String, String> summary = new TreeMap<>(used);
        hard.forEach((field, limit) ->
                summary.put(field, used.containsKey(field) ? used.get(field) + " of " + limit : limit + " each"));
        List<String> warnings = TenantResourceReader.read(resource)
                .value()
                .map(tenant -> TenantResourceReader.warnings(tenant, model))
                .orElse(List.of());
        ResourceHealth health = state.health();
        // tools show the message of a condition, and no other field
        ResourceHealth shown = new ResourceHealth(
                health.kind(),
                health.reason(),
                Stream.concat(Stream.of(health.message()), warnings.stream()).collect(Collectors.joining(" ")));
        return new TenantResourceStatus(
                resource.generation(),
                shown.conditions(resource.generation(), resource.status(), now),
                sent,
                state.code(),
                hard,
                used,
                summary,
                warnings);
    }

    private static Map<String, String> used(FederationModel model, String namespace) {
        List<Wish> wishes = model.read(present ->
                TenantLimitPredictor.wishesOf(present.view(), namespace).toList());
        QuotaUsage usage = QuotaUsage.of(wishes.stream());
        return amounts(usage.components(), usage.cpuMillis(), usage.memoryBytes(), usage.storageBytes());
    }

    private static Map<String, String> amounts(
            @Nullable Integer components,
            @Nullable Long cpuMillis,
            @Nullable Long memoryBytes,
            @Nullable Long storageBytes) {
        Map<String, String> amounts = new TreeMap<>();
        Optional.ofNullable(components).ifPresent(count -> amounts.put("components", count.toString()));
        Optional.ofNullable(cpuMillis).ifPresent(millis -> amounts.put("cpu", QuotaUsage.cpu(millis)));
        Optional.ofNullable(memoryBytes).ifPresent(bytes -> amounts.put("memory", QuotaUsage.memory(bytes)));
        Optional.ofNullable(storageBytes).ifPresent(bytes -> amounts.put("storage", QuotaUsage.memory(bytes)));
        return amounts;
    }
}
