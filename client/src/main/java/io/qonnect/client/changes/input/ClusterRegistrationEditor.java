package io.qonnect.client.changes.input;

import io.qonnect.admission.cluster.ClusterReader;
import io.qonnect.client.RequestFailed;
import io.qonnect.client.store.FederationView;
import io.qonnect.kb.cluster.Billing;
import io.qonnect.kb.cluster.CarbonKind;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.NodeAutoscalingLimits;
import io.qonnect.kb.cluster.SecretScope;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.quantity.ParsedQuantity;
import io.qonnect.kb.reading.LenientMetricValueParser;
import io.qonnect.kb.record.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Applies changes of the form {@code field=value} to a cluster's registration. */
public final class ClusterRegistrationEditor {
    /** The prefix of the fields with the price of an instance type. */
    public static final String PRICE = "price/";

    private static final String LABEL = "label.";
    private static final String MAX_CPU = "max-cpu";
    private static final String MAX_MEMORY = "max-memory";
    private static final String NODE_CPU = "node-cpu";
    private static final String NODE_MEMORY = "node-memory";

    /**
     * The fields for a cluster with a node autoscaler: the maximum total CPU and memory, and the size of an added node.
     */
    public static final List<String> ELASTIC = List.of(MAX_CPU, MAX_MEMORY, NODE_CPU, NODE_MEMORY);

    /** Fields that say how a cluster is connected with the others. */
    public static final List<String> CONNECTIVITY = List.of("connectivity", "network", "expose");

    private Tier tier;
    private @Nullable String region;
    private @Nullable String gateway;
    private boolean cordoned;
    private final ClusterRegistration old;
    private @Nullable SecretScope secrets;
    private final Map<String, String> labels;
    private final Map<String, String> facts;
    private final Map<String, String> prices;

    /** The cluster's autoscaling limits as text, keyed by the field names in {@link #ELASTIC}. */
    private final Map<String, String> autoscalingLimits = new TreeMap<>();

    private final List<String> problems = new ArrayList<>();

    private final ClusterConnectivityEditor connectivity;
    private final DeclaredPoolEditor pools;

    private ClusterRegistrationEditor(ClusterRegistration old) {
        connectivity = new ClusterConnectivityEditor(old.connectivityOrNone(), problems);
        pools = new DeclaredPoolEditor(old.pools(), problems);
        tier = old.tier();
        region = old.region();
        gateway = old.gatewayAddress();
        cordoned = old.cordoned();
        this.old = old;
        secrets = old.secrets();
        labels = new TreeMap<>(old.labels());
        facts = new TreeMap<>(old.facts());
        prices = new TreeMap<>(old.prices());
        NodeAutoscalingLimits limits = old.elastic();
        if (limits != null) {
            autoscalingLimits.put(MAX_CPU, limits.maxCpu());
            autoscalingLimits.put(MAX_MEMORY, limits.maxMemory());
            put(autoscalingLimits, NODE_CPU, limits.nodeCpu() == null ? "" : limits.nodeCpu());
            put(autoscalingLimits, NODE_MEMORY, limits.nodeMemory() == null ? "" : limits.nodeMemory());
        }
    }

    /**
     * Returns the registration with the {@code field=value} changes applied. Throws {@link RequestFailed} with all
     * errors if any change is invalid.
     */
    public static ClusterRegistration apply(ClusterRegistration old, Map<String, String> changes) {
        ClusterRegistrationEditor change = new ClusterRegistrationEditor(old);
        changes.forEach(change::setField);
        NodeAutoscalingLimits limits = change.limits();
        if (!change.problems.isEmpty()) {
            throw RequestFailed.refused(change.problems);
        }
        return old.withTier(change.tier)
                .withRegion(change.region)
                .withGatewayAddress(change.gateway)
                .withLabels(change.labels)
                .withFacts(change.facts)
                .withPrices(change.prices)
                .withCordoned(change.cordoned)
                .withElastic(limits)
                .withPools(change.pools.result())
                .withConnectivity(change.connectivity.result())
                .withSecrets(change.secrets);
    }

    /** Throws {@link RequestFailed} if the cluster is revoked, so that no other command lets it back in. */
    public static void requireNotRevoked(ClusterRegistration registration) {
        if (registration.revoked()) {
            throw RequestFailed.refused(staysRevoked(registration));
        }
    }

    private static String staysRevoked(ClusterRegistration registration) {
        return registration.name()
                + " is revoked, and stays so. Give a replacement another name. Only if the cluster is safe again, end that with `revoke "
                + registration.name() + " --undo`.";
    }

    /** Returns the cluster's autoscaling limits; null = it has none, or both limits were removed. */
    private @Nullable NodeAutoscalingLimits limits() {
        String cpu = autoscalingLimits.get(MAX_CPU);
        String memory = autoscalingLimits.get(MAX_MEMORY);
        if (cpu != null && memory != null) {
            return new NodeAutoscalingLimits(
                    cpu, memory, autoscalingLimits.get(NODE_CPU), autoscalingLimits.get(NODE_MEMORY));
        }
        if (cpu != null || memory != null) {
            problems.add((cpu == null ? MAX_CPU : MAX_MEMORY) + " is not declared, and "
                    + (cpu == null ? MAX_MEMORY : MAX_CPU)
                    + " is: an elastic cluster needs both. Declare both, or take both back with an empty value.");
        }
        return null;
    }

    private void setField(String field, String value) {
        switch (field) {
            case "tier" -> tier(value);
            case "region" -> region = value.isBlank() ? null : value;
            case "gateway", "gatewayAddress" -> gateway = value.isBlank() ? null : value;
            case "cordoned" -> cordon(value);
            case "secrets" -> secrets(value);
            case "billing" -> billing(value);
            case "carbon-kind" -> carbonKind(value);
            case MAX_CPU, MAX_MEMORY, NODE_CPU, NODE_MEMORY -> put(autoscalingLimits, field, value);
            default -> setOtherField(field, value);
        }
    }

    private void tier(String value) {
        Optional<Tier> known = Arrays.stream(Tier.values())
                .filter(t -> t != Tier.UNKNOWN && t.name().equals(value))
                .findFirst();
        known.ifPresentOrElse(
                t -> tier = t, () -> problems.add("tier is \"" + value + "\"; it must be cloud, fog or edge."));
    }

    private void secrets(String value) {
        if (value.isBlank() || value.equalsIgnoreCase(SecretScope.All.name())) {
            secrets = null;
        } else if (value.equalsIgnoreCase(SecretScope.Named.name())) {
            secrets = SecretScope.Named;
        } else {
            problems.add("secrets is \"" + value + "\"; it must be All or Named.");
        }
    }

    private void billing(String value) {
        if (value.isBlank() || value.equals(Billing.RENTED) || value.equals(Billing.OWNED)) {
            put(labels, Billing.LABEL, value);
        } else {
            problems.add("billing is \"" + value + "\"; it must be rented or owned.");
        }
    }

    private void carbonKind(String value) {
        if (value.isBlank() || CarbonKind.byId(value).isPresent()) {
            put(labels, CarbonKind.LABEL, value);
        } else {
            problems.add("carbon-kind is \"" + value + "\"; it must be " + CarbonKind.CHOICES + ".");
        }
    }

    private void cordon(String value) {
        if (value.equals("false") && old.revoked()) {
            problems.add(staysRevoked(old));
        } else if (value.equals("true") || value.equals("false")) {
            cordoned = value.equals("true");
        } else {
            problems.add("cordoned is \"" + value + "\"; it must be true or false.");
        }
    }

    private void setOtherField(String field, String value) {
        if (connectivity.setField(field, value)) {
            return;
        }
        if (field.startsWith(DeclaredPoolEditor.PREFIX)) {
            pools.setField(field, value);
            return;
        }
        if (field.startsWith(PRICE)) {
            put(
                    prices,
                    field.substring(PRICE.length()),
                    LenientMetricValueParser.toStoredForm(Metric.COST.id(), value)
                            .value()
                            .orElse(value));
            return;
        }
        if (field.startsWith(LABEL)) {
            put(labels, field.substring(LABEL.length()), value);
            return;
        }
        Optional<Metric> metric = Metric.named(field);
        String id = metric.map(Metric::id).orElse(field);
        if (!Metric.isId(id) || !Metric.hint(id).isEmpty()) {
            problems.add("Field is \"" + field
                    + "\"; it must be tier, region, gateway, cordoned, secrets, billing, carbon-kind, label.NAME, "
                    + String.join(", ", ELASTIC) + ", " + String.join(", ", CONNECTIVITY)
                    + ", pool.NAME.FIELD, price/TYPE, distance.CLUSTER, load-balancer.class, load-balancer.source-ranges, load-balancer.annotation.KEY, "
                    + Arrays.stream(Metric.values())
                            .flatMap(known -> known.shortNames().stream())
                            .sorted()
                            .collect(Collectors.joining(", "))
                    + " or the id of a metric such as power.node."
                    + (Metric.isId(id) ? " " + Metric.hint(id) + "." : ""));
            return;
        }
        ParsedQuantity<String> parsed = LenientMetricValueParser.toStoredForm(id, value);
        if (value.isBlank() || parsed.isOk()) {
            put(facts, id, parsed.value().orElse(""));
        } else {
            problems.add(field + " " + parsed.problem() + ".");
        }
    }

    private static void put(Map<String, String> target, String key, String value) {
        if (value.isBlank()) {
            target.remove(key);
        } else {
            target.put(key, value);
        }
    }

    /** Returns the registration of a cluster from a view that has read the clusters. */
    public static ClusterRegistration find(FederationView view, String name) {
        ClusterRegistration registration = view.registrations().get(name);
        if (registration == null) {
            throw RequestFailed.notFound("There is no cluster \"" + name + "\". Those registered: "
                    + String.join(", ", view.clusters().keySet()) + ".");
        }
        return registration;
    }

    /** Returns a registration, and throws {@link RequestFailed} with all validation errors if it is invalid. */
    public static ClusterRegistration requireValid(ClusterRegistration registration) {
        ReadResult<ClusterRegistration> read = ClusterReader.read(registration.name(), Json.bytes(registration));
        if (!read.isOk()) {
            throw RequestFailed.refused(read.sentences()).causedBy(read.problems());
        }
        return registration;
    }
}
