package io.qonnect.testbed.simulation.cluster;

import io.qonnect.kb.command.Command;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.ObjectNote;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Feature;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimManifests;
import io.qonnect.testbed.simulation.users.SpreadVersionFactory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The things that others add to the copies in one member cluster, and the agent's reports of them: the claim that an operator
 * creates for a custom resource, the address of a load balancer, and a field that somebody has changed.
 */
public final class SimCopyDetails {

    private static final Set<String> WITH_ADDRESS = Set.of("productpage", "reviews", SpreadVersionFactory.WEB);

    private static final class Details {
        boolean hasClaim;
        boolean hasAddress;
        long changedUntil;
    }

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final ClusterContext cluster;
    private final String random;
    private final SimJobs jobs;
    private final Map<ComponentKey, Details> copies = new TreeMap<>();

    SimCopyDetails(SimEnvironment world, ClusterContext cluster, SimJobs jobs) {
        this.world = world;
        this.jobs = jobs;
        this.engine = world.engine;
        this.cluster = cluster;
        this.random = cluster.name() + " details";
        if (world.options.has(Feature.Holds)) {
            changeAnyField();
        }
    }

    /** Lets the controllers of the cluster react to a new copy. */
    void apply(Command command) {
        ComponentKey key = command.component();
        if (copies.containsKey(key)) {
            return;
        }
        Details details = new Details();
        copies.put(key, details);
        if (command.objects().stream().anyMatch(SimManifests::isDatabase)) {
            // The claim exists before any pod can be ready.
            later(key, details, engine.span(random, 1, 15), () -> details.hasClaim = true);
        }
        if (wantsAddress(key)) {
            later(key, details, engine.span(random, 10, world.faults() ? 2_000 : 500), () -> details.hasAddress = true);
        }
    }

    private boolean wantsAddress(ComponentKey key) {
        return world.options.has(Feature.Addresses) && WITH_ADDRESS.contains(key.component());
    }

    private void later(ComponentKey key, Details details, long nanos, Runnable change) {
        engine.after(nanos, random, () -> {
            if (copies.get(key) == details) {
                change.run();
                cluster.reportComponent(key);
            }
        });
    }

    /** Changes a field of a random copy for a while, and schedules the next change, until the faults end. */
    private void changeAnyField() {
        engine.after(engine.span(random, 1_000, 8_000), random, () -> {
            if (!world.faults()) {
                return;
            }
            List<ComponentKey> keys = copies.keySet().stream()
                    .filter(key -> !cluster.users().isRegrouped(key.application()) && !jobs.isAlone(key))
                    .toList();
            if (!keys.isEmpty()) {
                changeField(keys.get(engine.random(random).nextInt(keys.size())));
            }
            changeAnyField();
        });
    }

    private void changeField(ComponentKey key) {
        Details details = Objects.requireNonNull(copies.get(key));
        long nanos = engine.span(random, 500, 6_000);
        details.changedUntil = engine.now() + nanos;
        cluster.reportComponent(key);
        engine.after(nanos, random, () -> cluster.reportComponent(key));
    }

    void delete(ComponentKey key) {
        copies.remove(key);
    }

    ComponentReport addTo(ComponentReport report) {
        ComponentKey key = report.component();
        Details details = copies.get(key);
        if (details == null) {
            return report;
        }
        ComponentReport result = details.hasClaim ? report.withClaims(List.of(SimManifests.DATABASE + "-1")) : report;
        if (wantsAddress(key)) {
            result = result.withEntries(Map.of(
                    "Service/" + key.component(),
                    details.hasAddress ? List.of(cluster.name() + ".example") : List.of()));
        }
        if (engine.now() < details.changedUntil) {
            String object = "Deployment/" + key.component() + "-v1";
            result = result.withNotes(
                    List.of(new ObjectNote(ObjectNote.Kind.FieldChanged, object, object + " was scaled by hand")));
        }
        return result;
    }
}
