package io.qonnect.testbed.simulation.users;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.ClusterAffinity;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Feature;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import io.qonnect.testbed.simulation.model.SimManifests;
import io.qonnect.testbed.simulation.model.SimReadingSources;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Simulates users who publish, change and delete applications. Also simulates the Kafka Streams stage Intake, which
 * accepts their specs.
 */
public final class SimUsers {
    private static final List<Objective> OBJECTIVES = List.of(Objective.energy, Objective.cost, Objective.performance);

    /** Name of the component that has the CronJob, before {@link ComponentRegrouper} renames or merges components. */
    private static final String WITH_CRON_JOB = "ratings";

    public final ApplicationVersionHistory versions = new ApplicationVersionHistory();

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final List<AppKey> apps = new ArrayList<>();
    public final Map<AppKey, Wish> wishes = new TreeMap<>();
    private final Map<Long, Wish> byGeneration = new TreeMap<>();

    /** Applications whose components must never run in two clusters at once. */
    private final Set<AppKey> exclusive = new TreeSet<>();

    /** Applications in which one component has a PersistentVolumeClaim. */
    private final Set<AppKey> stateful = new TreeSet<>();

    /** Applications whose components are renamed, split and merged. */
    private final Map<AppKey, ComponentRegrouper> groupings = new TreeMap<>();

    /** The CronJobs of the applications that have one. */
    private final Map<AppKey, JsonNode> cronJobs = new TreeMap<>();

    /** The editors that give the versions of each application the features of the run. */
    private final Map<AppKey, List<VersionEditor>> editors = new TreeMap<>();

    private final Map<AppKey, SpreadVersionFactory> spreadVersions = new TreeMap<>();

    private long generation;

    public SimUsers(SimEnvironment world) {
        this.world = world;
        this.engine = world.engine;
        for (int i = 1; i <= world.options.applications(); i++) {
            AppKey app = AppKey.parse("app-" + i);
            apps.add(app);
            if (world.spread) {
                spreadVersions.put(
                        app,
                        new SpreadVersionFactory(
                                engine.random("spread"),
                                world.linked,
                                world.variesSelectors ? engine.random(SimEnvironment.SELECTORS) : null));
            }
            if (world.hasWatchdogs && engine.chance("exclusive", 0.5)) {
                exclusive.add(app);
            }
            if (world.stateful && engine.chance("stateful", 0.7)) {
                stateful.add(app);
            }
            if (world.regrouped && !isExclusive(app)) {
                groupings.put(app, new ComponentRegrouper(engine.random("grouping")));
                if (engine.chance("grouping", 0.5)) {
                    stateful.add(app);
                }
            }
            if (world.hasCronJobs && !isExclusive(app)) {
                cronJobs.put(app, SimManifests.cronJob(engine.chance("scheduled", 0.5)));
            }
        }
    }

    public List<AppKey> apps() {
        return apps;
    }

    public boolean isExclusive(AppKey app) {
        return exclusive.contains(app);
    }

    public boolean isRegrouped(AppKey app) {
        return groupings.containsKey(app);
    }

    /** Whether the versions of an application rename configuration and workloads. */
    public boolean renames(AppKey app) {
        return world.options.has(Feature.Renames) && !isRegrouped(app) && !isExclusive(app);
    }

    /** Whether a component lists a PersistentVolumeClaim, or is pinned by one, in the given version of its application. */
    public boolean hasData(ComponentKey key, long ofGeneration) {
        return key.component().equals(versions.lister(key.application(), SimManifests.CLAIM, ofGeneration))
                || claimUse(ofGeneration).pins(key.component());
    }

    public ClaimUse claimUse(long ofGeneration) {
        return ClaimUse.of(spec(ofGeneration));
    }

    /** Whether a component has a PersistentVolumeClaim in the newest version of its application. */
    public boolean hasData(ComponentKey key) {
        return hasData(
                key, Objects.requireNonNull(wishes.get(key.application())).generation());
    }

    /** Publishes or deletes an application and schedules the next operation, until the fault injection phase ends. */
    public void runNextOperation() {
        if (world.faults()) {
            AppKey app = apps.get(engine.random("users").nextInt(apps.size()));
            if (engine.random("users").nextInt(world.spread ? 14 : 7) == 0) {
                delete(app);
            } else {
                wish(app);
            }
            engine.after(engine.span("users", 50, world.spread ? 6_000 : 3_000), "users", this::runNextOperation);
        }
    }

    /** Publishes a random application now, if the fault injection phase has not ended. */
    public void publishRandomApplication() {
        if (world.faults()) {
            wish(apps.get(engine.random("any").nextInt(apps.size())));
        }
    }

    /** Publishes the final version of each application, or deletes the application. */
    public void publishFinalVersions() {
        for (AppKey app : apps) {
            if (engine.chance("last", world.spread ? 0.1 : 0.2)) {
                delete(app);
            } else {
                wish(app);
            }
        }
    }

    private void wish(AppKey app) {
        generation += 1 + engine.random("users").nextInt(3);
        SpecBuilder spec = new SpecBuilder()
                .only(OBJECTIVES.get(engine.random("users").nextInt(OBJECTIVES.size())))
                .cooldownSeconds(engine.random("users").nextInt(3))
                .tolerationSeconds(engine.random("users").nextInt(2));
        if (world.hasReadings && engine.chance("fed", 0.8)) {
            spec.only(engine.chance("fed", 0.6) ? SimReadingSources.WATER : SimReadingSources.PRICE)
                    .algorithm(engine.chance("fed", 0.7) ? RankingAlgorithm.Proportional : RankingAlgorithm.Borda);
        }
        if (world.spread) {
            publish(app, Objects.requireNonNull(spreadVersions.get(app)).next(spec, generation, !world.faults()));
            return;
        }
        if (isExclusive(app)) {
            spec.exclusive();
        }
        ComponentRegrouper grouping = groupings.get(app);
        List<ComponentSpec> parts = (world.linked || grouping != null ? Bookinfo.unconnected() : Bookinfo.components())
                .stream()
                        .filter(c -> !c.name().equals("details") || engine.chance("users", 0.8))
                        .map(c -> versioned(withCronJob(app, withData(app, c)), generation))
                        .toList();
        ApplicationSpec version =
                spec.components(grouping == null ? parts : grouping.next(parts)).build();
        ApplicationSpec previous = wishes.containsKey(app) ? wishes.get(app).spec() : null;
        for (VersionEditor editor : editors.computeIfAbsent(
                app,
                key -> VersionEditors.draw(
                        world, stateful.contains(key), isExclusive(key), isRegrouped(key), renames(key)))) {
            version = editor.edit(version, previous, generation);
        }
        publish(app, version);
    }

    /** Publishes a version that a test has written, and returns its generation. */
    public long publishNext(AppKey app, ApplicationSpec version) {
        generation++;
        publish(app, version);
        return generation;
    }

    private void publish(AppKey app, ApplicationSpec version) {
        publish(Wish.builder(app, generation, ApplicationSpecHasher.of(version))
                .spec(version)
                .build());
    }

    /** Publishes a version that fails in every cluster, for each application that has waves. */
    public void publishBadVersions() {
        spreadVersions.forEach((app, factory) -> Objects.requireNonNull(wishes.get(app))
                .wanted()
                .flatMap(spec -> factory.bad(spec, ++generation))
                .ifPresent(version -> publish(app, version)));
    }

    private ComponentSpec withCronJob(AppKey app, ComponentSpec component) {
        JsonNode cronJob = component.name().equals(WITH_CRON_JOB) ? cronJobs.get(app) : null;
        return component.withManifests(Stream.concat(component.manifests().stream(), Stream.ofNullable(cronJob))
                .toList());
    }

    /**
     * Gives the component a short grace period and an image tag with its generation. The tag shows which application
     * version a command was rendered from.
     */
    private ComponentSpec versioned(ComponentSpec component, long generation) {
        List<JsonNode> objects = component.manifests().stream()
                .map(o -> Json.tryRead(
                                o.toString()
                                        .replace(":1.20.3\"", ":1.20.3-" + generation + "\"")
                                        .getBytes(StandardCharsets.UTF_8),
                                JsonNode.class)
                        .map(SimUsers::withShortGracePeriod)
                        .orElseThrow())
                .toList();
        return ComponentSpec.builder(
                        component.name(),
                        component.replicas(),
                        world.crowded ? larger(component.request()) : component.request())
                .tiers(component.tiers())
                .largestPod(component.largestPod())
                .requestOnce(component.requestOnce())
                .affinity(component.affinity())
                .connectivity(component.connectivity())
                .manifests(objects)
                .build();
    }

    /**
     * Adds a PersistentVolumeClaim if the component is the one with data in a stateful application. During the fault
     * phase, sometimes also excludes a cluster for that component.
     */
    private ComponentSpec withData(AppKey app, ComponentSpec component) {
        if (!stateful.contains(app) || !component.name().equals(SimManifests.WITH_DATA)) {
            return component;
        }
        List<JsonNode> objects = new ArrayList<>(component.manifests());
        ObjectNode claim = Json.mapper()
                .createObjectNode()
                .put("apiVersion", "v1")
                .put("kind", ObjectIds.kind(SimManifests.CLAIM));
        claim.putObject("metadata").put("name", ObjectIds.name(SimManifests.CLAIM));
        objects.add(claim);
        List<String> clusters = world.clusterNames().stream()
                .filter(c -> component.tiers().contains(world.tierOf(c)))
                .toList();
        boolean excludes = world.faults() && engine.chance("stateful", 0.4);
        if (excludes && engine.chance("second thoughts", 0.5)) {
            engine.after(engine.span("second thoughts", 200, 1_500), "second thoughts", () -> {
                if (world.faults()) {
                    wish(app);
                }
            });
        }
        List<String> excluded =
                excludes ? List.of(clusters.get(engine.random("stateful").nextInt(clusters.size()))) : List.of();
        return ComponentSpec.builder(component.name(), component.replicas(), component.request())
                .tiers(component.tiers())
                .affinity(ClusterAffinity.of(List.of(), Map.of(), excluded))
                .connectivity(component.connectivity())
                .manifests(objects)
                .build();
    }

    /** Multiplies the CPU request by 1 to 3. */
    private Resources larger(Resources request) {
        long cpu = request.cpuMillis() * (1 + engine.random("sizes").nextInt(3));
        return new Resources(cpu, request.memoryBytes(), request.storageBytes(), request.pods());
    }

    /** Returns the resource request of a component's single pod in the given version of its application. */
    public Resources request(ComponentKey key, long ofGeneration) {
        return Objects.requireNonNull(byGeneration.get(ofGeneration))
                .wanted()
                .flatMap(spec -> spec.component(key.component()))
                .orElseThrow()
                .request();
    }

    /** Whether the given version of the application contains the component. */
    public boolean names(ComponentKey key, long ofGeneration) {
        return component(key, ofGeneration).isPresent();
    }

    /**
     * Whether the given version of the application contains the component and allows the component in the given
     * cluster.
     */
    public boolean allows(ComponentKey key, String cluster, long ofGeneration) {
        return component(key, ofGeneration)
                .filter(c -> !c.affinity().exclude().contains(cluster))
                .isPresent();
    }

    /** Returns a version of an application; empty if the version deletes the application. */
    public Optional<ApplicationSpec> spec(long ofGeneration) {
        return Optional.ofNullable(byGeneration.get(ofGeneration)).flatMap(Wish::wanted);
    }

    public Optional<ComponentSpec> component(ComponentKey key, long ofGeneration) {
        return spec(ofGeneration).flatMap(spec -> spec.component(key.component()));
    }

    private static JsonNode withShortGracePeriod(JsonNode object) {
        if (object.at("/spec/template/spec") instanceof ObjectNode pod) {
            pod.put("terminationGracePeriodSeconds", SimManifests.GRACE_SECONDS);
        }
        return object;
    }

    /** Returns an application version's minimum time between moves, in seconds. */
    public long cooldown(long ofGeneration) {
        Wish wish = byGeneration.get(ofGeneration);
        return wish == null || wish.spec() == null ? 0 : wish.spec().cooldownSeconds();
    }

    private void delete(AppKey app) {
        generation++;
        publish(SpecBuilder.deleted(app, generation));
    }

    public void publish(Wish wish) {
        engine.trace(() -> "wish " + wish.generation() + " of " + wish.application() + ": " + text(wish));
        wishes.put(wish.application(), wish);
        remember(wish);
        world.log.append(SimKafkaTopics.APPLICATIONS, wish.application().toString(), wish);
    }

    public long nextGeneration() {
        return ++generation;
    }

    public void remember(Wish wish) {
        byGeneration.put(wish.generation(), wish);
        versions.add(wish);
    }

    private static String spreadText(ComponentSpec component) {
        Spread spread = component.spread();
        return spread == null
                ? ""
                : " in " + (spread.isAll() ? "all" : spread.clusters())
                        + (spread.across() == null ? "" : " across " + spread.across()) + " "
                        + component.manifests().stream()
                                .flatMap(manifest -> manifest.findValuesAsText("image").stream())
                                .toList();
    }

    private static String text(Wish wish) {
        return wish.wanted()
                .map(spec -> spec.components().stream()
                                .map(c -> c.name()
                                        + c.manifests().stream()
                                                .map(ObjectIds::of)
                                                .filter(id -> id.startsWith("Service/"))
                                                .map(ObjectIds::name)
                                                .toList()
                                        + spreadText(c)
                                        + c.affinity().exclude().stream()
                                                .map(cluster -> " not in " + cluster)
                                                .collect(Collectors.joining()))
                                .collect(Collectors.joining(", "))
                        + (spec.claims().isEmpty() ? "" : "; " + spec.claims())
                        + (spec.rollout() == null ? "" : "; " + spec.rollout())
                        + (spec.followsUse() ? "" : "; of an earlier release"))
                .orElse("delete");
    }

    /**
     * Writes all accepted applications again at a fixed interval, as the Kafka Streams stage Intake does. The interval
     * is ten minutes in production and scaled down here.
     */
    public void republishWishes() {
        wishes.forEach((app, wish) -> world.log.append(SimKafkaTopics.APPLICATIONS, app.toString(), wish));
        engine.after(10_000 * DiscreteEventEngine.MS, "intake", this::republishWishes);
    }
}
