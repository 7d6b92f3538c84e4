package io.qonnect.agent.link;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.kb.link.Links;
import io.qonnect.kb.link.RunnerUp;
import io.qonnect.kb.link.ServiceRoute;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when one cluster's calls go to a {@link RunnerUp}. Calls switch after the planned cluster has missed two probes,
 * if the runner-up answers. They return after ten good seconds, or at once if only the planned cluster answers.
 *
 * <p>The class has no clock and does no I/O. Its user calls {@link #tick} every second, runs the probes, and applies the
 * links that it gets back. Not thread safe.
 */
public final class RunnerUpSwitch {
    private static final int RETURN_SECONDS = 10;

    /** Local pods get calls as soon as they are ready. The runner-up's endpoints only bridge the time until proxies know them. */
    private static final int LOCAL_RETURN_SECONDS = 3;

    /**
     * A question to answer: whether the agent of another cluster answers, or whether a Service has a ready pod in this one.
     *
     * @param local the Service, if {@code cluster} is the agent's own; null = it is another cluster
     */
    public record Probe(String cluster, @Nullable LocalService local) {}

    /** A Service with pods in the agent's own cluster. */
    public record LocalService(AppKey application, String name) {}

    /** The results of a probe. */
    public enum Outcome {
        ANSWERED,
        MISSED,
        /** The agent does not know where to probe the cluster. Calls then go where the lead has planned. */
        NO_ADDRESS
    }

    /** Is told when calls leave a planned cluster because it does not answer, and when they return. */
    public interface Listener {
        void onSwitch(AppKey application, RunnerUp runnerUp, boolean inUse);
    }

    /** The planned links of an application, and those of its runners-up that are in use. */
    private record Plan(Links links, Set<Choice> switched) {}

    /** Identifies a runner-up across records. */
    private record Choice(String service, String insteadOf) {
        static Choice of(RunnerUp runnerUp) {
            return new Choice(runnerUp.service(), runnerUp.insteadOf());
        }
    }

    private final String cluster;
    private final Listener listener;
    private final Map<AppKey, Plan> plans = new TreeMap<>();
    private final Map<Probe, ProbeHistory> histories = new HashMap<>();
    private long tick;

    /** Creates the switch for the agent of a cluster. */
    public RunnerUpSwitch(String cluster, Listener listener) {
        this.cluster = cluster;
        this.listener = listener;
    }

    /** Stores the lead's links, and returns the links to apply. Stale links are returned as they are, for the next stage to drop. */
    public Links accept(Links links) {
        AppKey application = links.application();
        Plan before = plans.get(application);
        if (links.stamp().equals(Stamp.NONE)) {
            plans.remove(application);
            return links;
        }
        if (before != null && links.stamp().isBelow(before.links().stamp())) {
            return links;
        }
        Plan plan = new Plan(links, new HashSet<>());
        for (RunnerUp runnerUp : links.runnersUp()) {
            if (before != null && (before.switched().contains(Choice.of(runnerUp)) || becomesLocal(before, runnerUp))) {
                plan.switched().add(Choice.of(runnerUp));
            }
        }
        plans.put(application, plan);
        decide(plan);
        return inUse(plan);
    }

    /**
     * Whether calls pass from the runner-up to pods in this cluster. The Service then gets its selector back, and would
     * have no endpoints for a moment if those of the runner-up were removed at once.
     */
    private boolean becomesLocal(Plan before, RunnerUp runnerUp) {
        List<String> called = inUse(before).routes().stream()
                .filter(route -> route.service().equals(runnerUp.service()))
                .map(ServiceRoute::cluster)
                .toList();
        return runnerUp.insteadOf().equals(cluster)
                && !called.contains(cluster)
                && called.containsAll(runnerUp.clusters());
    }

    /** Whether no links have a runner-up, so that nothing is to be probed. */
    public boolean isIdle() {
        return plans.values().stream().allMatch(plan -> plan.links().runnersUp().isEmpty());
    }

    /** Returns the number of runners-up that are in use. */
    public int switchedCount() {
        return plans.values().stream().mapToInt(plan -> plan.switched().size()).sum();
    }

    /** Lets one second pass, and returns the probes to run now. A runner-up is probed only while it may be needed. */
    public List<Probe> tick() {
        tick++;
        Map<Probe, Integer> intervals = new LinkedHashMap<>();
        for (Plan plan : plans.values()) {
            for (RunnerUp runnerUp : plan.links().runnersUp()) {
                List<String> clusters = new ArrayList<>(List.of(runnerUp.insteadOf()));
                if (plan.switched().contains(Choice.of(runnerUp))
                        || history(plan, runnerUp, runnerUp.insteadOf()).hasMissed()) {
                    clusters.addAll(runnerUp.clusters());
                }
                clusters.forEach(other -> intervals.merge(
                        probe(plan, runnerUp, other), other.equals(cluster) ? 1 : runnerUp.probeSeconds(), Math::min));
            }
        }
        histories.keySet().retainAll(intervals.keySet());
        List<Probe> due = new ArrayList<>();
        intervals.forEach((probe, seconds) -> {
            if (histories.computeIfAbsent(probe, first -> new ProbeHistory()).startIfDue(tick, seconds)) {
                due.add(probe);
            }
        });
        return due;
    }

    /** Stores the result of a probe, and returns the links that have to be applied because of it. */
    public List<Links> record(Probe probe, Outcome outcome) {
        histories.getOrDefault(probe, new ProbeHistory()).record(outcome);
        List<Links> changed = new ArrayList<>();
        LocalService local = probe.local();
        for (Plan plan : plans.values()) {
            if ((local == null || local.application().equals(plan.links().application())) && decide(plan)) {
                changed.add(inUse(plan));
            }
        }
        return changed;
    }

    /** Switches the runners-up of an application on or off. Returns whether any changed. */
    private boolean decide(Plan plan) {
        boolean changed = false;
        for (RunnerUp runnerUp : plan.links().runnersUp()) {
            boolean used = isWanted(plan, runnerUp);
            if (used
                    ? plan.switched().add(Choice.of(runnerUp))
                    : plan.switched().remove(Choice.of(runnerUp))) {
                changed = true;
                listener.onSwitch(plan.links().application(), runnerUp, used);
            }
        }
        return changed;
    }

    private boolean isWanted(Plan plan, RunnerUp runnerUp) {
        ProbeHistory planned = history(plan, runnerUp, runnerUp.insteadOf());
        Stream<ProbeHistory> others = runnerUp.clusters().stream().map(other -> history(plan, runnerUp, other));
        if (!plan.switched().contains(Choice.of(runnerUp))) {
            return planned.isDown() && others.allMatch(ProbeHistory::answers);
        }
        boolean recovered =
                planned.hasAnsweredFor(runnerUp.insteadOf().equals(cluster) ? LOCAL_RETURN_SECONDS : RETURN_SECONDS);
        return !recovered && !planned.isUnprobeable() && !(planned.answers() && others.anyMatch(ProbeHistory::isDown));
    }

    private ProbeHistory history(Plan plan, RunnerUp runnerUp, String of) {
        return histories.getOrDefault(probe(plan, runnerUp, of), new ProbeHistory());
    }

    private Probe probe(Plan plan, RunnerUp runnerUp, String of) {
        return new Probe(
                of, of.equals(cluster) ? new LocalService(plan.links().application(), runnerUp.service()) : null);
    }

    /** Returns the links with the routes and objects of the runners-up that are in use, at most one for each Service. */
    private static Links inUse(Plan plan) {
        Links links = plan.links();
        List<ServiceRoute> routes = new ArrayList<>(links.routes());
        List<JsonNode> objects = new ArrayList<>(links.objects());
        Set<String> services = new HashSet<>();
        for (RunnerUp runnerUp : links.runnersUp()) {
            if (plan.switched().contains(Choice.of(runnerUp)) && services.add(runnerUp.service())) {
                routes.removeIf(route -> route.service().equals(runnerUp.service()));
                routes.addAll(runnerUp.routes());
                objects.removeIf(object -> runnerUp.replaces().contains(RunnerUp.idOf(object)));
                // endpoints are applied before their Service
                objects.addAll(0, runnerUp.objects());
            }
        }
        return new Links(links.application(), links.stamp(), routes, objects, links.guests(), List.of());
    }
}
