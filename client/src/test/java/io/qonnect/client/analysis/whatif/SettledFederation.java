package io.qonnect.client.analysis.whatif;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.admission.application.ApplicationReader;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;
import io.qonnect.client.changes.dryrun.simulation.DryRunInput;
import io.qonnect.client.changes.dryrun.simulation.DryRunLead;
import io.qonnect.client.changes.input.ClusterRegistrationEditor;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Capacity;
import io.qonnect.kb.cluster.ClusterClasses;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.kb.cluster.ClusterRegistration;
import io.qonnect.kb.cluster.Fact;
import io.qonnect.kb.cluster.Metric;
import io.qonnect.kb.cluster.ResourceList;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionBuilder;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.quantity.ElasticCapacityParser;
import io.qonnect.kb.reading.FactConverter;
import io.qonnect.kb.record.JsonHash;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ClusterCapacityCalculator;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.NodeAllocation;
import io.qonnect.kb.report.NodeReport;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.seal.PublicSealingKey;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.tenant.ClusterLimit;
import io.qonnect.kb.tenant.Tenant;
import io.qonnect.kb.tenant.TenantResolver;
import io.qonnect.planner.copies.input.ComponentPods;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the records of a federation whose applications are placed and serve. Each cluster has one node. */
public final class SettledFederation {
    public static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    private final Map<String, ClusterRegistration> registrations = new TreeMap<>();
    private final Map<String, Resources> sizes = new TreeMap<>();
    private final Map<AppKey, Wish> wishes = new TreeMap<>();
    private final Map<ComponentKey, BatchJobStatus> work = new TreeMap<>();
    private final Map<String, Map<String, String>> reportedLabels = new TreeMap<>();
    private final Map<String, Tenant> tenants = new TreeMap<>();
    private final Map<String, PublicSealingKey> agentKeys = new TreeMap<>();
    private Map<AppKey, Decision> decisions = Map.of();
    private @Nullable ClusterClasses classes;

    /** Adds a cluster of the tier fog, with declared values such as {@code price=1 EUR/h}. */
    public SettledFederation cluster(String name, int cores, String... values) {
        return cluster(name, Tier.fog, cores, values);
    }

    public SettledFederation cluster(String name, Tier tier, int cores, String... values) {
        registrations.put(name, ClusterRegistration.open(name, tier, null, null, Map.of(), Map.of()));
        sizes.put(name, new Resources(cores * 1000L, (long) cores << 32, 1L << 40, 1000));
        return set(name, values);
    }

    /** Gives a cluster a label that only its nodes report, in a federation that requires declared labels. */
    public SettledFederation reporting(String cluster, String key, String value) {
        reportedLabels.put(cluster, Map.of(key, value));
        return this;
    }

    /** Declares values, without letting the lead decide. */
    public SettledFederation set(String cluster, String... values) {
        Map<String, String> changes = Arrays.stream(values)
                .map(value -> value.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        registrations.computeIfPresent(cluster, (name, old) -> ClusterRegistrationEditor.apply(old, changes));
        return this;
    }

    /** Adds an application with the one component {@code web}, which wants the lowest price. */
    public SettledFederation application(String name, int cores, String fields) {
        return application(
                name, "qos: {weights: {cost: 1}}, " + fields, List.of(component(name, "web", cores * 1000, "")));
    }

    public SettledFederation application(String name, String fields, List<String> components) {
        AppKey key = AppKey.parse(name);
        String yaml = """
                apiVersion: qonnect.io/v1alpha1
                kind: Application
                metadata: {name: %s, namespace: %s}
                spec: {components: [%s], %s}
                """.formatted(key.name(), key.namespace(), String.join(", ", components), fields);
        ApplicationSpec spec = ApplicationReader.read(yaml.getBytes(StandardCharsets.UTF_8))
                .orElseThrow()
                .spec();
        return publish(key, spec);
    }

    /** Accepts the next version of an application, within the clusters of its tenant, without letting the lead decide. */
    public SettledFederation publish(AppKey key, ApplicationSpec written) {
        ApplicationSpec spec = new ClusterLimit(TenantResolver.of(tenants, key.namespace())
                        .map(Tenant::clusters)
                        .orElse(List.of()))
                .applyTo(written);
        long generation =
                Optional.ofNullable(wishes.get(key)).map(Wish::generation).orElse(0L) + 1;
        wishes.put(
                key,
                Wish.builder(key, generation, ApplicationSpecHasher.of(spec))
                        .spec(spec)
                        .build());
        return this;
    }

    /** Confines what a namespace publishes from now on to some clusters. */
    public SettledFederation tenant(String namespace, String... clusters) {
        tenants.put(
                namespace,
                Tenant.builder(namespace, 1).clusters(List.of(clusters)).build());
        return this;
    }

    /** Changes a registration, without letting the lead decide. */
    public SettledFederation register(String cluster, UnaryOperator<ClusterRegistration> change) {
        registrations.computeIfPresent(cluster, (name, old) -> change.apply(old));
        return this;
    }

    public SettledFederation ownedBy(String application, String owner) {
        wishes.computeIfPresent(AppKey.parse(application), (key, wish) -> wish.ownedBy(owner));
        return this;
    }

    /**
     * Returns the YAML of a component with a Deployment and the given further manifests. Each of these manifests must
     * end with a comma.
     */
    public static String component(String application, String name, int millicores, String manifests) {
        return """
                {name: %1$s, manifests: [%4$s {apiVersion: apps/v1, kind: Deployment, metadata: {name: %2$s-%1$s},
                  spec: {selector: {matchLabels: {app: %2$s-%1$s}}, template: {metadata: {labels: {app: %2$s-%1$s}},
                    spec: {containers: [{name: main, image: web, resources: {requests: {cpu: %3$dm, memory: 1Mi}}}]}}}}]}
                """.formatted(name, AppKey.parse(application).name(), millicores, manifests)
                .replace("\n", " ");
    }

    /** Lets the agent of a component report that its Job runs. */
    public SettledFederation runningJob(String application, String component) {
        AppKey key = AppKey.parse(application);
        JsonNode job = Objects.requireNonNull(wishes.get(key))
                .wanted()
                .orElseThrow()
                .component(component)
                .orElseThrow()
                .manifests()
                .stream()
                .filter(manifest -> manifest.path("kind").asText().equals("Job"))
                .findFirst()
                .orElseThrow();
        BatchJobStatus.Run run =
                new BatchJobStatus.Run(job.at("/metadata/name").asText(), null, JsonHash.of(job), false);
        work.put(key.component(component), new BatchJobStatus(List.of(), List.of(run)));
        return this;
    }

    /** Lets the agent of a component report its active CronJob. */
    public SettledFederation scheduled(String application, String component, String cronJob) {
        BatchJobStatus.Schedule schedule =
                TestRecords.schedule(cronJob, false, NOW.minusSeconds(60), NOW.minusSeconds(3600));
        work.put(AppKey.parse(application).component(component), new BatchJobStatus(List.of(schedule), List.of()));
        return this;
    }

    /** Lets the lead decide, an hour before {@link #NOW}. */
    public SettledFederation settle() {
        DryRunInput situation = state().situation();
        decisions = new DryRunLead(situation, NOW.minusSeconds(3600))
                .settle(situation)
                .decisions();
        return this;
    }

    public DryRunSnapshot state() {
        Map<String, ClusterRecords> clusters = new TreeMap<>();
        registrations.forEach((name, registration) -> clusters.put(name, records(registration)));
        long epoch =
                decisions.values().stream().mapToLong(Decision::epoch).max().orElse(-1);
        return new DryRunSnapshot(
                new DryRunInput("qonnect", epoch, clusters, wishes, decisions, Set.of()), tenants, true);
    }

    private ClusterRecords records(ClusterRegistration registration) {
        String name = registration.name();
        List<Report> reports = new ArrayList<>();
        Resources requested = Resources.ZERO;
        NodeAllocation allocation = new NodeAllocation(Map.of(), Map.of());
        for (Map.Entry<AppKey, Decision> decision : decisions.entrySet()) {
            for (Copy copy : decision.getValue().copies()) {
                if (copy.cluster().equals(name)) {
                    ComponentKey key = decision.getKey().component(copy.component());
                    ComponentReport report = ComponentReport.builder(
                                    key, copy.stamp(), copy.generation(), CopyCondition.Available)
                            .podsScheduled(true)
                            .readyReplicas(1)
                            .wantedReplicas(1)
                            .build();
                    reports.add(Report.of(
                            "a", reports.size(), report.withWork(work.getOrDefault(key, BatchJobStatus.NONE))));
                    requested = requested.plus(copy.request());
                    allocation = allocation.plus(priorityOf(key), ResourceList.of(copy.request()));
                }
            }
        }
        Resources size = Objects.requireNonNull(sizes.get(name));
        NodeReport node = NodeReport.builder("n")
                .allocatable(size)
                .requested(requested)
                .allocation(allocation)
                .build();
        reports.add(Report.of("a", reports.size(), node));
        reports.add(Report.of("a", reports.size(), heartbeat(name)));
        if (classes != null) {
            reports.add(Report.of(
                    "a",
                    reports.size(),
                    heartbeat(name),
                    TestRecords.servedApi("v1.34.3", Map.of()).withClasses(classes)));
        }
        Map<String, Fact> facts = new TreeMap<>();
        facts.put(Metric.CPU.id(), FactConverter.declared(Metric.CPU.id(), size.cpuMillis() + "m"));
        facts.put(Metric.MEMORY.id(), FactConverter.declared(Metric.MEMORY.id(), size.memoryBytes() + " B"));
        registration.facts().forEach((metric, text) -> facts.put(metric, FactConverter.declared(metric, text)));
        Capacity capacity = ClusterCapacityCalculator.of(
                List.of(node), ElasticCapacityParser.declaredBy(registration).orElse(null));
        Map<String, String> reported = reportedLabels.getOrDefault(name, Map.of());
        Map<String, String> labels = new TreeMap<>(reported);
        labels.putAll(registration.labels());
        return new ClusterRecords(
                name,
                registration,
                ClusterProfile.builder(name)
                        .registered(true)
                        .tier(registration.tier())
                        .labels(labels)
                        .cordoned(registration.closed())
                        .ready(true)
                        .facts(facts)
                        .capacity(capacity)
                        .incarnation("a")
                        .sequence(0)
                        .untrustedLabels(List.copyOf(reported.keySet()))
                        .build(),
                reports.stream()
                        .map(report -> new ClusterRecords.TimestampedReport(report, NOW))
                        .toList(),
                Set.of());
    }

    /** Changes the lead's decision on an application, as a measurement would. */
    public SettledFederation decided(String application, UnaryOperator<DecisionBuilder> change) {
        decisions = new TreeMap<>(decisions);
        decisions.computeIfPresent(
                AppKey.parse(application),
                (key, decision) ->
                        change.apply(new DecisionBuilder().from(decision)).build());
        return this;
    }

    /** Lets the agents of some clusters announce a key for sealed commands. */
    public SettledFederation withAgentKeys(String... clusters) {
        Arrays.stream(clusters)
                .forEach(cluster -> agentKeys.put(cluster, SealingKey.generate().publicKey()));
        return this;
    }

    private Heartbeat heartbeat(String cluster) {
        PublicSealingKey key = agentKeys.get(cluster);
        return key == null
                ? Heartbeat.builder(1000).fenceMillis(60_000L).build()
                : new Heartbeat(1000, true, false, 60_000L, null, true, null, null, key, 0, true);
    }

    /** Lets all clusters report the same classes. */
    public SettledFederation withClasses(ClusterClasses reported) {
        classes = reported;
        return this;
    }

    private int priorityOf(ComponentKey key) {
        return Optional.ofNullable(classes)
                .flatMap(
                        known -> ComponentPods.of(Objects.requireNonNull(wishes.get(key.application())))
                                .named(key.component())
                                .groups()
                                .stream()
                                .findFirst()
                                .flatMap(pods -> known.priority(pods.priorityClass())))
                .map(ClusterClasses.Priority::value)
                .orElse(0);
    }
}
