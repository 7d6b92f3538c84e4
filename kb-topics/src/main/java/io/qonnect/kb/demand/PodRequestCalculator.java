package io.qonnect.kb.demand;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.quantity.KubernetesQuantityParser;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reader.DidYouMean;
import io.qonnect.kb.reader.ErrorCodes;
import io.qonnect.kb.reader.LocatedValue;
import io.qonnect.kb.reader.ProblemCollector;
import io.qonnect.kb.reader.ValueChecks;
import io.qonnect.kb.record.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Computes the request of a pod as the Kubernetes scheduler does. The request is the pod overhead plus the larger of
 * two amounts: the sum of all containers and sidecars, and the largest init container with the sidecars started before
 * it. A limit without a request counts as the request. Pod-level requests replace the containers' sum. Pod-level limits
 * count when no container requests anything ({@code defaultPodRequests} in Kubernetes).
 */
public final class PodRequestCalculator {
    /** Upper limit for any amount, so that sums over replicas fit into 64 bits. */
    private static final long MAX_AMOUNT = 1_000_000_000_000_000L;

    /** Default CPU request of the Camel K operator since version 2.5. */
    private static final long CAMEL_CPU_MILLIS = 125;

    private static final Set<String> OWN = Set.of("cpu", "memory", "ephemeral-storage");

    private static final long CAMEL_MEMORY_BYTES = 128L << 20;

    private final ValueChecks checks;

    public PodRequestCalculator(ValueChecks checks) {
        this.checks = checks;
    }

    /** Returns the request of a pod whose spec has already been checked. */
    static Resources ofAccepted(JsonNode pod) {
        return unchecked().of(LocatedValue.withoutPosition(pod));
    }

    /** Returns the request of a Camel K container, from a trait as {@link io.qonnect.kb.camel.CamelTraitEditor#of} returns it. */
    static Resources ofAcceptedTrait(JsonNode trait) {
        ObjectNode properties = Json.mapper().createObjectNode();
        trait.properties()
                .forEach(
                        property -> properties.set(property.getKey().replaceFirst("Cpu$", "CPU"), property.getValue()));
        return unchecked().ofTrait(Optional.of(LocatedValue.withoutPosition(properties)));
    }

    private static PodRequestCalculator unchecked() {
        return new PodRequestCalculator(new ValueChecks(new ProblemCollector()));
    }

    /** The request of a pod with this spec. */
    public Resources of(LocatedValue pod) {
        Resources running = Resources.ZERO;
        for (LocatedValue container : list(pod, "containers")) {
            running = sum(running, container(container));
        }
        Resources sidecars = Resources.ZERO;
        Resources starting = Resources.ZERO;
        for (LocatedValue container : list(pod, "initContainers")) {
            Resources own = container(container);
            boolean sidecar = container
                    .field("restartPolicy")
                    .filter(p -> "Always".equals(p.value().textValue()))
                    .isPresent();
            if (sidecar) {
                sidecars = sum(sidecars, own);
                starting = larger(starting, sidecars);
            } else {
                starting = larger(starting, sum(sidecars, own));
            }
        }
        Resources pods = larger(sum(running, sidecars), starting);
        Optional<LocatedValue> whole = pod.field("resources");
        if (whole.isPresent()) {
            Resources limits = whole.get().field("limits").map(this::amounts).orElse(Resources.ZERO);
            Resources requests =
                    whole.get().field("requests").map(this::amounts).orElse(Resources.ZERO);
            pods = firstKnown(requests, firstKnown(pods, limits));
        }
        Resources overhead = pod.field("overhead").map(this::amounts).orElse(Resources.ZERO);
        Resources all = sum(pods, overhead);
        return new Resources(all.cpuMillis(), all.memoryBytes(), all.storageBytes(), 1);
    }

    /** Returns the request of a Camel K pod, from the trait {@code container} or the operator's defaults. */
    public Resources ofTrait(Optional<LocatedValue> container) {
        return new Resources(
                amount(container, "requestCPU", "limitCPU", true, CAMEL_CPU_MILLIS),
                amount(container, "requestMemory", "limitMemory", false, CAMEL_MEMORY_BYTES),
                0,
                1);
    }

    /**
     * Reads the property named by {@code request} from Camel K's {@code container} trait. If it is absent, returns the
     * default {@code otherwise}, capped by the property named by {@code limit}. With {@code millis}, the result is in
     * thousandths, as for CPU.
     */
    private long amount(
            Optional<LocatedValue> container, String request, String limit, boolean millis, long otherwise) {
        return container
                .flatMap(c -> c.field(request))
                .map(at -> amount(at, millis))
                .orElseGet(() -> container
                        .flatMap(c -> c.field(limit))
                        .map(at -> Math.min(otherwise, amount(at, millis)))
                        .orElse(otherwise));
    }

    private Iterable<LocatedValue> list(LocatedValue pod, String name) {
        return pod.field(name).map(LocatedValue::items).orElse(List.of());
    }

    private Resources container(LocatedValue container) {
        Optional<LocatedValue> resources = container.field("resources");
        Resources limits =
                resources.flatMap(r -> r.field("limits")).map(this::amounts).orElse(Resources.ZERO);
        Optional<LocatedValue> requests = resources.flatMap(r -> r.field("requests"));
        if (requests.isEmpty()) {
            return limits;
        }
        Resources requested = amounts(requests.get());
        return new Resources(
                requests.get().field("cpu").isPresent() ? requested.cpuMillis() : limits.cpuMillis(),
                requests.get().field("memory").isPresent() ? requested.memoryBytes() : limits.memoryBytes(),
                requests.get().field("ephemeral-storage").isPresent()
                        ? requested.storageBytes()
                        : limits.storageBytes(),
                0);
    }

    private Resources amounts(LocatedValue map) {
        for (LocatedValue amount : map.fields()) {
            if (!checks.problems().isFull()) {
                checkOther(amount);
            }
        }
        return new Resources(
                map.field("cpu").map(at -> amount(at, true)).orElse(0L),
                map.field("memory").map(at -> amount(at, false)).orElse(0L),
                map.field("ephemeral-storage").map(at -> amount(at, false)).orElse(0L),
                0);
    }

    /** Whether a text is a valid resource name. */
    public static boolean isResource(String name) {
        return OWN.contains(name) || name.contains("/") || name.startsWith("hugepages-");
    }

    private void checkOther(LocatedValue at) {
        if (!isResource(at.key())) {
            String guess = DidYouMean.hint(at.key(), OWN);
            checks.add(at.problem(
                    ErrorCodes.UNKNOWN_FIELD,
                    "is no resource that Kubernetes knows",
                    "those of others have a domain, such as nvidia.com/gpu",
                    guess.isEmpty() ? "Remove it" : guess));
        } else if (!OWN.contains(at.key())) {
            amount(at, false);
        }
    }

    private long amount(LocatedValue at, boolean millis) {
        JsonNode value = at.value();
        String text = value.isNumber() || value.isTextual() ? value.asText() : "";
        ParsedQuantity<Long> parsed =
                millis ? KubernetesQuantityParser.millis(text) : KubernetesQuantityParser.units(text);
        long amount = parsed.value().orElse(0L);
        if (!parsed.isOk() || amount > MAX_AMOUNT) {
            checks.add(at.problem(
                    ErrorCodes.QUANTITY,
                    parsed.isOk() ? "is " + at.displayValue() : parsed.found(),
                    parsed.isOk() ? "it must be at most " + MAX_AMOUNT : parsed.allowed(),
                    "Correct it"));
        }
        return Math.min(amount, MAX_AMOUNT);
    }

    /**
     * Combines two requests: for CPU and memory, the first non-zero value wins. Storage takes the maximum, as only
     * containers request it.
     */
    private static Resources firstKnown(Resources first, Resources second) {
        return new Resources(
                first.cpuMillis() > 0 ? first.cpuMillis() : second.cpuMillis(),
                first.memoryBytes() > 0 ? first.memoryBytes() : second.memoryBytes(),
                Math.max(first.storageBytes(), second.storageBytes()),
                0);
    }

    /** Adds two requests, up to the largest amount that a pod may request. */
    public static Resources sum(Resources a, Resources b) {
        Resources sum = a.plus(b);
        return new Resources(
                Math.min(MAX_AMOUNT, sum.cpuMillis()),
                Math.min(MAX_AMOUNT, sum.memoryBytes()),
                Math.min(MAX_AMOUNT, sum.storageBytes()),
                sum.pods());
    }

    private static Resources larger(Resources a, Resources b) {
        return new Resources(
                Math.max(a.cpuMillis(), b.cpuMillis()),
                Math.max(a.memoryBytes(), b.memoryBytes()),
                Math.max(a.storageBytes(), b.storageBytes()),
                0);
    }
}
