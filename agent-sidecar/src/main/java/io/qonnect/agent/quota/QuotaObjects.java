package io.qonnect.agent.quota;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.demand.QuotaAmount;
import io.qonnect.kb.command.QuotaPolicy;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import io.qonnect.kb.record.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Renders and reads the ResourceQuota and the LimitRange of a tenant's namespace. */
final class QuotaObjects {
    static final String QUOTA = "ResourceQuota";
    static final String LIMIT_RANGE = "LimitRange";

    /** Label whose value names the installation that keeps the object. */
    static final String LABEL = "qonnect.io/quota";

    /** Annotation of the quota with the part of its limits that was not placed, for the next agent. */
    private static final String KEPT = "qonnect.io/kept";

    /**
     * The request of a container that names none. A quota refuses such a container, and a larger default would take
     * capacity that the placement has not reserved.
     */
    private static final QuotaAmount SMALLEST_REQUEST = new QuotaAmount(0, 1, 1L << 20, 0, 0);

    /** The amount from which a resource is not bounded. Its key is then left out of {@code spec.hard}. */
    private static final long UNBOUNDED = 1_000_000_000_000_000_000L;

    private QuotaObjects() {}

    static ObjectRef ref(String kind, String namespace) {
        return new ObjectRef("v1", kind, namespace, QuotaPolicy.OBJECT_NAME);
    }

    static boolean isOf(JsonNode live, String systemId) {
        return live.at("/metadata/labels").path(LABEL).asText().equals(systemId);
    }

    static ObjectNode quota(String namespace, String systemId, QuotaCalculator.Limits limits) {
        ObjectNode quota = object(QUOTA, namespace, systemId);
        quota.withObject("/metadata/annotations").put(KEPT, Json.text(limits.kept()));
        QuotaAmount hard = limits.hard();
        ObjectNode list = quota.withObject("/spec/hard");
        putLimit(list, "pods", hard.pods(), Long::toString);
        putLimit(list, "requests.cpu", hard.cpuMillis(), millis -> millis + "m");
        putLimit(list, "requests.memory", hard.memoryBytes(), QuotaObjects::bytes);
        putLimit(list, "requests.storage", hard.storageBytes(), QuotaObjects::bytes);
        putLimit(list, "persistentvolumeclaims", hard.claims(), Long::toString);
        return quota;
    }

    private static void putLimit(ObjectNode list, String key, long amount, LongFunction<String> format) {
        if (amount < UNBOUNDED) {
            list.put(key, format.apply(amount));
        }
    }

    static ObjectNode limitRange(String namespace, String systemId, QuotaAmount defaultRequest) {
        ObjectNode range = object(LIMIT_RANGE, namespace, systemId);
        range.withArray("/spec/limits")
                .addObject()
                .put("type", "Container")
                .putObject("defaultRequest")
                .put("cpu", defaultRequest.cpuMillis() + "m")
                .put("memory", bytes(defaultRequest.memoryBytes()));
        return range;
    }

    private static ObjectNode object(String kind, String namespace, String systemId) {
        ObjectNode object =
                Json.mapper().createObjectNode().put("apiVersion", "v1").put("kind", kind);
        object.putObject("metadata")
                .put("name", QuotaPolicy.OBJECT_NAME)
                .put("namespace", namespace)
                .putObject("labels")
                .put(OwnershipLabeler.MANAGED_BY, OwnershipLabeler.QONNECT)
                .put(LABEL, systemId);
        return object;
    }

    /** Makes the garbage collector delete an object with a ClusterRole. */
    static void setOwner(ObjectNode object, JsonNode role) {
        object.withArray("/metadata/ownerReferences")
                .addObject()
                .put("apiVersion", "rbac.authorization.k8s.io/v1")
                .put("kind", "ClusterRole")
                .put("name", role.at("/metadata/name").asText())
                .put("uid", role.at("/metadata/uid").asText());
    }

    /** Writes whole mebibytes with their unit, which the API server keeps in its messages. */
    private static String bytes(long amount) {
        return amount > 0 && amount % (1L << 20) == 0 ? (amount >> 20) + "Mi" : Long.toString(amount);
    }

    /** Whether a live object has the amounts of a rendered one. The API server rewrites their units. */
    static boolean matches(JsonNode live, JsonNode rendered) {
        return limits(live, "spec").equals(limits(rendered, "spec"))
                && live.at("/spec/hard").size() == rendered.at("/spec/hard").size()
                && defaultRequest(live).equals(defaultRequest(rendered))
                && Objects.equals(kept(live), kept(rendered));
    }

    /** Returns the use in the status of a quota, which names only the resources that are bounded. */
    static QuotaAmount used(JsonNode quota) {
        return amounts(quota.at("/status/used"), 0);
    }

    /** Returns the limits in the {@code spec} or the {@code status} of a quota. */
    private static QuotaAmount limits(JsonNode quota, String part) {
        return amounts(quota.path(part).path("hard"), UNBOUNDED);
    }

    private static QuotaAmount amounts(JsonNode list, long absent) {
        ToLongFunction<String> units = key -> list.has(key) ? units(list.path(key)) : absent;
        return new QuotaAmount(
                units.applyAsLong("pods"),
                list.has("requests.cpu") ? millis(list.path("requests.cpu")) : absent,
                units.applyAsLong("requests.memory"),
                units.applyAsLong("requests.storage"),
                units.applyAsLong("persistentvolumeclaims"));
    }

    /** Whether a quota has limits that the quota controller has not put into its status. Admission ignores such a quota. */
    static boolean lacksStatus(JsonNode quota) {
        return quota.at("/status/hard").isEmpty() && !quota.at("/spec/hard").isEmpty();
    }

    /** Whether admission still applies lower limits than the spec has, since it reads the limits from the status. */
    static boolean isStatusBehind(JsonNode quota) {
        return !limits(quota, "spec").minus(limits(quota, "status")).equals(QuotaAmount.NONE);
    }

    /** Whether admission still applies higher limits than the spec has. */
    static boolean isStatusAbove(JsonNode quota) {
        return !lacksStatus(quota)
                && !limits(quota, "status").minus(limits(quota, "spec")).equals(QuotaAmount.NONE);
    }

    /** Returns what a quota keeps; null = the quota does not say. */
    static @Nullable QuotaAmount kept(JsonNode quota) {
        byte[] text = quota.at("/metadata/annotations").path(KEPT).asText().getBytes(StandardCharsets.UTF_8);
        return Json.tryRead(text, QuotaAmount.class)
                .map(kept -> kept.maxWith(QuotaAmount.NONE))
                .orElse(null);
    }

    /**
     * Returns the default request for a namespace that has other LimitRanges. Kubernetes does not say whose default
     * wins, so the agent's LimitRange repeats the largest.
     */
    static QuotaAmount defaultRequestBeside(List<JsonNode> others) {
        QuotaAmount largest =
                others.stream().map(QuotaObjects::defaultRequest).reduce(QuotaAmount.NONE, QuotaAmount::maxWith);
        return new QuotaAmount(
                0,
                largest.cpuMillis() > 0 ? largest.cpuMillis() : SMALLEST_REQUEST.cpuMillis(),
                largest.memoryBytes() > 0 ? largest.memoryBytes() : SMALLEST_REQUEST.memoryBytes(),
                0,
                0);
    }

    /** Reads a default request. The API server has derived it from the default limit, the maximum or the minimum. */
    private static QuotaAmount defaultRequest(JsonNode range) {
        return range.at("/spec/limits")
                .valueStream()
                .map(limit -> limit.path("defaultRequest"))
                .map(request -> new QuotaAmount(0, millis(request.path("cpu")), units(request.path("memory")), 0, 0))
                .reduce(QuotaAmount.NONE, QuotaAmount::maxWith);
    }

    private static long millis(JsonNode quantity) {
        return KubernetesQuantityParser.millis(quantity.asText()).value().orElse(0L);
    }

    private static long units(JsonNode quantity) {
        return KubernetesQuantityParser.units(quantity.asText()).value().orElse(0L);
    }
}
