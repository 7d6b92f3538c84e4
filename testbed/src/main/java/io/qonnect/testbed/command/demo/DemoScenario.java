package io.qonnect.testbed.command.demo;

import io.qonnect.connections.kafka.KafkaConnectionSettings;
import io.qonnect.kb.application.Application;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.cluster.ClusterProfile;
import io.qonnect.testbed.bench.BenchmarkTarget;
import io.qonnect.testbed.bench.faults.BenchmarkFaultInjector;
import io.qonnect.testbed.bench.observe.AvailabilityHistory;
import io.qonnect.testbed.bench.observe.MemberClusterWatcher;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of the demonstration. Bookinfo is placed by energy, then moved for cost and for performance. Next, a
 * cluster is killed and returns, and the lead is killed. Finally, a simulated sunrise lowers the carbon intensity of
 * one cluster. Each step ends when the API servers show the expected state, or on timeout.
 */
final class DemoScenario implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** Timeout on clusters with real nodes, where programs take longer to start and end. */
    private static final Duration TIMEOUT_WITH_USERS = Duration.ofMinutes(4);

    /** Time for which a returned cluster must not change, to prove that deleted objects do not come back. */
    private static final Duration STABLE_TIME = Duration.ofSeconds(2);

    /** How long to wait until the history has the last move. */
    private static final Duration REPORT_TIME = Duration.ofSeconds(12);

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    private final BenchmarkTarget target;
    private final BenchmarkFaultInjector faults;
    private final Application application;
    private final ComponentDeployments workloads;
    private final MemberClusterWatcher members;
    private final ClusterInspector inspector;
    private final DemoKafkaClient client;
    private final SimulatedUsers users;
    private final Duration timeout;
    private final DemoNarrator narrator;
    private final Set<String> lost = new HashSet<>();
    private final List<StepResult> results = new ArrayList<>();
    private Map<String, String> places = Map.of();
    private Optional<CarbonRates> carbonRates = Optional.empty();

    /**
     * The conditions that a step of the demonstration must meet to pass.
     *
     * @param wish objective, such as cost, for which each component must be in the best cluster; null to accept any
     *     cluster of the component's tier
     * @param noGap whether every component must stay available throughout the step
     * @param calm whether the state must last for {@link #STABLE_TIME}
     * @param sunny the cluster with simulated solar power, to which every component must move if its tier allows it;
     *     null in steps without such a cluster
     */
    private record Requirements(
            @Nullable Objective wish,
            boolean noGap,
            boolean calm,
            @Nullable String sunny) {
        static Requirements placed(Objective wish) {
            return new Requirements(wish, false, false, null);
        }

        static Requirements moved(Objective wish) {
            return new Requirements(wish, true, false, null);
        }

        static Requirements returned() {
            return new Requirements(null, true, true, null);
        }

        static Requirements drawnTo(String sunny) {
            return new Requirements(null, true, false, sunny);
        }

        /**
         * Returns whether the step is a planned move, during which no request may fail. The return of a lost cluster
         * does not count as planned: for a while, that cluster has outdated data about its own pods, so requests may
         * fail.
         */
        boolean planned() {
            return noGap && !calm;
        }
    }

    DemoScenario(
            BenchmarkTarget target,
            BenchmarkFaultInjector faults,
            Application application,
            SimulatedUsers users,
            DemoNarrator narrator) {
        this.users = users;
        this.timeout = users.equals(SimulatedUsers.NONE) ? TIMEOUT : TIMEOUT_WITH_USERS;
        this.target = target;
        this.faults = faults;
        this.application = application;
        this.narrator = narrator;
        this.workloads = new ComponentDeployments(application);
        this.inspector =
                new ClusterInspector(target.kubeconfigs(), application.key().namespace(), workloads);
        this.members = new MemberClusterWatcher(target.kubeconfigs(), observed -> {});
        this.client = new DemoKafkaClient(KafkaConnectionSettings.open(target.bootstrapServers()), application);
    }

    /** Runs all steps in order and returns their results. A step that fails its checks does not stop the run. */
    List<StepResult> run() throws InterruptedException {
        members.awaitListed(Duration.ofSeconds(60));
        awaitClusters();
        step(
                "place Bookinfo where it needs the least energy",
                Requirements.placed(Objective.energy),
                () -> client.wish(Objective.energy));
        client.removeDeclaredCarbon();
        night(); // publish carbon readings now, so that `report` has values for the whole demonstration
        users.begin();
        step("the objective changes to cost", Requirements.moved(Objective.cost), () -> client.wish(Objective.cost));
        step(
                "the objective changes to performance",
                Requirements.moved(Objective.performance),
                () -> client.wish(Objective.performance));
        String victim = places.getOrDefault(
                "reviews", places.values().stream().findFirst().orElse(""));
        if (!victim.isEmpty()) {
            step("cluster " + victim + " is killed", Requirements.placed(Objective.performance), () -> kill(victim));
            step("cluster " + victim + " returns", Requirements.returned(), () -> restart(victim));
        }
        killTheLead();
        followTheSun();
        return results;
    }

    /**
     * Waits until all clusters are ready. If a spec were published earlier, it would be placed on the best of the
     * clusters that are ready so far, which may not be the best of all.
     */
    private void awaitClusters() {
        int wanted = target.kubeconfigs().size();
        if (!client.await(
                timeout,
                v -> v.profiles().values().stream()
                                .filter(ClusterProfile::ready)
                                .count()
                        >= wanted)) {
            narrator.warn(
                    "not every cluster is Ready after " + timeout.toSeconds() + " s; the demonstration starts anyway");
        }
    }

    private void kill(String cluster) {
        faults.killCluster(cluster);
        members.lost(cluster, System.nanoTime());
        lost.add(cluster);
    }

    private void restart(String cluster) {
        faults.restartCluster(cluster);
        lost.remove(cluster);
    }

    private void killTheLead() throws InterruptedException {
        String lead = client.lead().orElse("");
        long before = client.now().decisionState().epoch();
        // Choose an objective that forces a move, to show that the newly elected lead works. Runs with simulated users
        // have few clusters, so the earlier failover has already moved the components to the best cluster for energy.
        // The objective of such a run is therefore cost.
        Objective wish = users.equals(SimulatedUsers.NONE) ? Objective.energy : Objective.cost;
        step("lead " + lead + " is killed, and the objective changes to " + wish, Requirements.moved(wish), () -> {
            faults.kill(lead);
            client.wish(wish);
        });
        client.await(timeout, view -> view.decisionState().epoch() > before);
        String next = client.lead().orElse("");
        if (client.now().decisionState().epoch() <= before || next.equals(lead)) {
            failLastStep("no other lead took over from " + lead);
        }
        faults.restart(lead);
    }

    private void night() {
        SimulatedCarbonCurves.night(target.kubeconfigs().keySet(), places.values(), Instant.now())
                .forEach(client::publishReading);
    }

    /**
     * Simulates a sunrise, which lowers the carbon intensity of one cluster. Picks a cluster that the component
     * {@code reviews} may use, that runs no component now, and that ran none after the first step. The step is skipped
     * if there is no such cluster.
     */
    private void followTheSun() throws InterruptedException {
        Optional<String> sunny = application.spec().components().stream()
                .filter(component -> component.name().equals("reviews"))
                .flatMap(reviews -> target.kubeconfigs().keySet().stream()
                        .filter(cluster -> DemoPlacementChecker.allows(reviews, cluster)))
                .filter(cluster -> !places.containsValue(cluster)
                        && !results.get(0).placements().containsValue(cluster))
                .min(Comparator.naturalOrder());
        if (sunny.isEmpty()) {
            narrator.warn("every cluster has been used, so the sun does not rise");
            return;
        }
        night();
        Instant dawn = Instant.now();
        step(
                "the sun rises over " + sunny.get() + ", and the objective is least carbon",
                Requirements.drawnTo(sunny.get()),
                () -> {
                    client.publishReading(SimulatedCarbonCurves.sunrise(sunny.get(), dawn));
                    client.publishWithCarbonObjective();
                });
        carbonRates = CarbonRates.of(
                application.spec(), results.getLast(), client.now().profiles(), SimulatedCarbonCurves.fullSun(dawn));
        if (!client.awaitRecordedMove(dawn, REPORT_TIME)) {
            failLastStep("the history has no move");
        }
    }

    /** Returns what the last step, in which components move to a low-carbon cluster, has changed. Empty if that step was skipped. */
    Optional<CarbonRates> carbonRates() {
        return carbonRates;
    }

    private void failLastStep(String problem) {
        narrator.warn("wrong: " + problem);
        results.set(results.size() - 1, results.getLast().failing(problem));
    }

    private void step(String name, Requirements requirements, Runnable action) throws InterruptedException {
        Map<String, String> before = places;
        narrator.status(name);
        long startNanos = System.nanoTime();
        action.run();
        List<String> problems = settle(requirements);
        long ended = System.nanoTime();
        if (requirements.calm()
                && problems.isEmpty()
                && members.await(STABLE_TIME, () -> !problems(requirements).isEmpty())) {
            problems = settle(requirements);
        }
        // A move is finished only when the placement decision says Serving, some seconds after the pods become
        // available. Until then, the lead may not know of the pods, and would remove them at once for the next step.
        client.awaitServing(timeout);
        if (!requirements.planned()) {
            users.awaitStableTraffic(timeout);
        }
        SimulatedUsers.Observations observations = users.observations().orElse(null);
        double gap = gapMillis(startNanos, System.nanoTime());
        if (requirements.noGap()) {
            problems = addServiceProblems(problems, gap, requirements, observations);
        }
        places = new LinkedHashMap<>(inspector.inspect(lost).places());
        boolean first = before.isEmpty();
        StepResult result = new StepResult(
                name,
                problems.isEmpty(),
                (ended - startNanos) / 1_000_000,
                first ? null : (Double) gap,
                before,
                places,
                client.reasons(),
                observations,
                problems);
        results.add(result);
        narrator.stepEnded(result);
    }

    /**
     * Adds service interruptions to the problems: failed requests if there are users, otherwise gaps in availability.
     */
    private static List<String> addServiceProblems(
            List<String> problems,
            double gap,
            Requirements requirements,
            SimulatedUsers.@Nullable Observations observations) {
        List<String> all = new ArrayList<>(problems);
        if (observations != null && requirements.planned() && observations.failed() > 0) {
            all.add(observations.failed() + " of " + observations.requests() + " requests failed, first: "
                    + observations.failures().get(0));
        } else if (observations == null && gap > 0) {
            all.add("for " + gap + " ms a component had no available copy");
        }
        return all;
    }

    /** Waits until the watches and API servers show the required state; returns the remaining problems on timeout. */
    private List<String> settle(Requirements requirements) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        List<String> problems = problems(requirements);
        while (System.nanoTime() - end < 0) {
            if (members.await(PROGRESS_INTERVAL, () -> problems(requirements).isEmpty())) {
                ClusterInspector.Inspection inspection = inspector.inspect(lost);
                problems = new ArrayList<>(inspection.problems());
                problems.addAll(wrongPlaces(requirements, inspection.places()));
                if (problems.isEmpty()) {
                    return problems;
                }
                members.await(RETRY_INTERVAL, () -> !problems(requirements).isEmpty());
            } else {
                problems = problems(requirements);
                narrator.status("waiting: " + String.join("; ", problems));
            }
        }
        return problems;
    }

    /** Returns the differences between the required state and the state that the watches show. */
    private List<String> problems(Requirements requirements) {
        return members.queryHistory(history -> {
            List<String> problems = new ArrayList<>();
            Map<String, String> now = new LinkedHashMap<>();
            workloads.deployments().forEach((component, object) -> place(history, component, object, now, problems));
            problems.addAll(wrongPlaces(requirements, now));
            return problems;
        });
    }

    private static void place(
            AvailabilityHistory history,
            String component,
            String object,
            Map<String, String> now,
            List<String> problems) {
        Set<String> clusters = history.clusters(object);
        if (clusters.size() == 1 && history.availableIn(object).equals(clusters)) {
            now.put(component, clusters.iterator().next());
        } else {
            problems.add(component + " is in " + (clusters.isEmpty() ? "no cluster" : String.join(" and ", clusters))
                    + ", available in " + history.availableIn(object));
        }
    }

    private List<String> wrongPlaces(Requirements requirements, Map<String, String> now) {
        List<String> problems = new ArrayList<>();
        application.spec().components().forEach(component -> {
            String cluster = now.get(component.name());
            if (cluster != null) {
                DemoPlacementChecker.problem(
                                component,
                                cluster,
                                requirements.wish(),
                                target.kubeconfigs().keySet(),
                                lost)
                        .ifPresent(problems::add);
                String sunny = requirements.sunny();
                if (sunny != null && !cluster.equals(sunny) && DemoPlacementChecker.allows(component, sunny)) {
                    problems.add(component.name() + " is on " + cluster + "; the sun shines on " + sunny);
                }
            }
        });
        return problems;
    }

    private double gapMillis(long from, long to) {
        return members.queryHistory(history -> workloads.deployments().values().stream()
                        .mapToLong(object -> history.gapNanos(object, from, to))
                        .max()
                        .orElse(0))
                / 1_000_000.0;
    }

    /** Returns whether all steps succeeded. */
    boolean ok() {
        return !results.isEmpty() && results.stream().allMatch(StepResult::ok);
    }

    @Override
    public void close() {
        users.close();
        members.close();
        client.close();
    }
}
