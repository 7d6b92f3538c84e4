package io.qonnect.testbed.simulation.cluster;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.report.BatchJobStatus;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The gaps and blips of one member cluster. In a <em>gap</em>, the agent's report lacks the runs and the completion of a
 * copy's Job, its claims and its notes. In a <em>blip</em>, the pods of an available copy are not ready, so its Services
 * have no endpoints. Both pass without any repair.
 *
 * <p>A blip lasts at most as long as a new copy must prove itself, which is ten seconds in production.
 */
final class SimReportDisturbances {

    private final SimEnvironment world;
    private final DiscreteEventEngine engine;
    private final ClusterContext cluster;
    private final String random;
    private final SimWorkloads workloads;
    private final SimJobs jobs;
    private final Supplier<List<SimReportDisturbances>> ofAllClusters;
    private final Set<ComponentKey> gaps = new TreeSet<>();
    private final Set<ComponentKey> blips = new TreeSet<>();

    SimReportDisturbances(
            SimEnvironment world,
            ClusterContext cluster,
            SimWorkloads workloads,
            SimJobs jobs,
            Supplier<List<SimReportDisturbances>> ofAllClusters) {
        this.world = world;
        this.workloads = workloads;
        this.jobs = jobs;
        this.ofAllClusters = ofAllClusters;
        this.engine = world.engine;
        this.cluster = cluster;
        this.random = cluster.name() + " disturbances";
        if (world.options.rate(Fault.ReportGap) > 0 || world.options.rate(Fault.ReadinessBlip) > 0) {
            disturbAnyCopy();
        }
    }

    private void disturbAnyCopy() {
        engine.after(engine.span(random, 200, 3_000), random, () -> {
            if (!world.faults()) {
                return;
            }
            List<ComponentKey> keys = List.copyOf(workloads.running.keySet());
            if (!keys.isEmpty()) {
                ComponentKey key = keys.get(engine.random(random).nextInt(keys.size()));
                if (engine.chance(random, 0.2)) {
                    mayBlip(key);
                } else if (mayOpenGap(key)) {
                    cluster.reportComponent(key);
                }
            }
            disturbAnyCopy();
        });
    }

    /** Decides at random whether a gap begins with the next report of a component. */
    boolean mayOpenGap(ComponentKey key) {
        return begin(gaps, key, Fault.ReportGap, 10, 100);
    }

    /** Lets the other copies of a component blip soon, because their successor has become available in this cluster and may wait for something. */
    void becameAvailable(ComponentKey key) {
        if (!world.faults() || world.options.rate(Fault.ReadinessBlip) == 0) {
            return;
        }
        for (SimReportDisturbances other : ofAllClusters.get()) {
            if (other != this && other.workloads.serves(key)) {
                engine.after(engine.span(random, 0, 800), random, () -> other.mayBlip(key));
            }
        }
    }

    private void mayBlip(ComponentKey key) {
        if (workloads.healthyPodsStamp(key) != null
                && !jobs.isAlone(key)
                && begin(blips, key, Fault.ReadinessBlip, 50, 300)) {
            cluster.reportComponent(key);
        }
    }

    private boolean begin(Set<ComponentKey> disturbed, ComponentKey key, Fault fault, long fromMillis, long toMillis) {
        if (disturbed.contains(key) || !world.injects(random, fault)) {
            return false;
        }
        disturbed.add(key);
        engine.after(engine.span(random, fromMillis, toMillis), random, () -> {
            disturbed.remove(key);
            cluster.reportComponent(key);
        });
        return true;
    }

    boolean isBlipping(ComponentKey key) {
        return blips.contains(key);
    }

    /** Returns the report that the agent sends in place of a true one, and tells the checks if the two differ. */
    ComponentReport distort(ComponentReport truth) {
        ComponentKey key = truth.component();
        boolean gap = gaps.contains(key);
        boolean blip = blips.contains(key) && truth.condition() == CopyCondition.Available;
        ComponentReport sent = gap ? withGap(truth) : truth;
        if (blip) {
            sent = sent.withCondition(CopyCondition.Progressing, false);
        }
        if (!sent.equals(truth)) {
            cluster.observer().reportDisturbed(sent, blip ? Fault.ReadinessBlip : Fault.ReportGap);
        }
        return sent;
    }

    private static ComponentReport withGap(ComponentReport truth) {
        BatchJobStatus work = truth.workOrNone();
        List<BatchJobStatus.Run> ofCronJobs =
                work.runs().stream().filter(run -> run.cronJob() != null).toList();
        return new ComponentReport(
                        truth.component(),
                        truth.stamp(),
                        truth.generation(),
                        truth.condition(),
                        truth.podsScheduled(),
                        truth.readyReplicas(),
                        truth.wantedReplicas(),
                        truth.reason(),
                        truth.message(),
                        false,
                        truth.kept(),
                        truth.deadlinePaused(),
                        null,
                        truth.entries(),
                        truth.idle(),
                        truth.images(),
                        List.of(),
                        List.of(),
                        truth.actions(),
                        null,
                        truth.quota(),
                        truth.details(),
                        null,
                        truth.providers(),
                        truth.data(),
                        truth.paused(),
                        Map.of(),
                        truth.proxies())
                .withWork(new BatchJobStatus(work.schedules(), ofCronJobs));
    }
}
