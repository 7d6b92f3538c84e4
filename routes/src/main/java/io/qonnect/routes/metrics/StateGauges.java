package io.qonnect.routes.metrics;

import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import io.qonnect.planner.lead.LeadCore;
import io.qonnect.planner.lead.LeadView;
import io.qonnect.planner.lead.LeadView.ComponentState;
import io.qonnect.planner.leadership.LeadershipStateMachine;
import io.qonnect.planner.liveness.ClusterState;
import io.qonnect.planner.status.HealthStatus;
import io.qonnect.planner.status.RolloutPhase;
import io.qonnect.planner.status.SiteClusters;
import io.qonnect.planner.status.SlotState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The gauges that describe the federation's state. Standby replicas publish these gauges too, so that a change of the
 * leader does not reset an alert.
 */
final class StateGauges {
    private final MultiGauge leader = gauge("lead.leader", "Whether this replica leads");
    private final MultiGauge epoch = gauge("lead.epoch", "Epoch of the newest lead in the log of decisions");
    private final MultiGauge massFailure =
            gauge("mass.failure", "Whether so many clusters are not responding that none is replaced");
    private final MultiGauge clusterState =
            gauge("cluster.state", "1 for the state that a cluster is in, 0 for the others");
    private final MultiGauge reportAge = gauge("cluster.report.age.seconds", "Time since the last report of a cluster");
    private final MultiGauge applications = gauge("applications", "Applications that are wanted");
    private final MultiGauge components = gauge("components", "Components by their state");
    private final MultiGauge notAsWished =
            gauge("component.not.as.wished", "1 for each component that does not run as specified");

    private final MultiGauge health = gauge("components.by.health", "Components by their health");
    private final MultiGauge unhealthy = gauge("component.unhealthy", "1 for each component that is Degraded or Down");

    private final MultiGauge copies = gauge("component.copies", "Slots of each spread component by their state");
    private final MultiGauge sitesOffline =
            gauge("component.sites.offline.ratio", "Share of a component's sites that are offline");
    private final MultiGauge wave = gauge("rollout.wave", "Wave of each roll-out that is not complete");
    private final MultiGauge site = gauge("cluster.site", "1 for each cluster that is nothing but a site");

    private static MultiGauge gauge(String name, String description) {
        return MultiGauge.builder("qonnect." + name).description(description).register(Metrics.globalRegistry);
    }

    /**
     * Updates all gauges from {@link LeadCore}.
     *
     * @param silence seconds since the last report of a cluster
     */
    void update(LeadCore core, ToDoubleFunction<String> silence) {
        LeadView view = core.view();
        set(leader, core.phase() == LeadershipStateMachine.Phase.Leading ? 1 : 0);
        set(epoch, core.decisionLog().epoch());
        set(massFailure, view.isMassFailure() ? 1 : 0);
        List<MultiGauge.Row<?>> states = new ArrayList<>();
        List<MultiGauge.Row<?>> ages = new ArrayList<>();
        view.clusters().forEach((cluster, now) -> {
            for (ClusterState state : ClusterState.values()) {
                states.add(MultiGauge.Row.of(Tags.of("cluster", cluster, "state", state.name()), state == now ? 1 : 0));
            }
            ages.add(MultiGauge.Row.of(Tags.of("cluster", cluster), silence.applyAsDouble(cluster)));
        });
        clusterState.register(states, true);
        reportAge.register(ages, true);
        updateComponents(view);
        updateHealth(view);
        updateSpread(view);
        updateRollouts(view);
    }

    private void updateSpread(LeadView view) {
        List<MultiGauge.Row<?>> counts = new ArrayList<>();
        List<MultiGauge.Row<?>> shares = new ArrayList<>();
        for (AppKey application : view.applications()) {
            view.spread(application).forEach((component, spread) -> {
                Tags tags = Tags.of("application", application.toString(), "component", component);
                for (SlotState state : SlotState.values()) {
                    counts.add(MultiGauge.Row.of(tags.and("state", state.name()), spread.count(state)));
                }
                if (spread.sites() && spread.wanted() > 0) {
                    shares.add(MultiGauge.Row.of(tags, spread.count(SlotState.Offline) / (double) spread.wanted()));
                }
            });
        }
        copies.register(counts, true);
        sitesOffline.register(shares, true);
    }

    private void updateRollouts(LeadView view) {
        List<Decision> decisions = view.applications().stream()
                .flatMap(application -> view.decision(application).stream())
                .toList();
        List<MultiGauge.Row<?>> waves = new ArrayList<>();
        for (Decision decision : decisions) {
            Rollout rollout = decision.rollout();
            if (rollout != null && rollout.state() != Rollout.State.Complete) {
                waves.add(MultiGauge.Row.of(
                        Tags.of(
                                "application",
                                String.valueOf(decision.application()),
                                "state",
                                RolloutPhase.of(decision).name()),
                        rollout.wave()));
            }
        }
        wave.register(waves, true);
        site.register(
                SiteClusters.of(decisions).stream()
                        .<MultiGauge.Row<?>>map(cluster -> MultiGauge.Row.of(Tags.of("cluster", cluster), 1))
                        .toList(),
                true);
    }

    private void updateHealth(LeadView view) {
        Map<HealthStatus, Integer> counts = new EnumMap<>(HealthStatus.class);
        List<MultiGauge.Row<?>> others = new ArrayList<>();
        for (AppKey application : view.applications()) {
            view.health(application).forEach((component, cause) -> {
                counts.merge(cause.status(), 1, Integer::sum);
                if (cause.status() != HealthStatus.Up) {
                    others.add(MultiGauge.Row.of(
                            Tags.of(
                                    "application",
                                    application.toString(),
                                    "component",
                                    component,
                                    "health",
                                    cause.status().name(),
                                    "cause",
                                    cause.name()),
                            1));
                }
            });
        }
        health.register(
                Stream.of(HealthStatus.values())
                        .<MultiGauge.Row<?>>map(status ->
                                MultiGauge.Row.of(Tags.of("health", status.name()), counts.getOrDefault(status, 0)))
                        .toList(),
                true);
        unhealthy.register(others, true);
    }

    private void updateComponents(LeadView view) {
        Map<ComponentState, Integer> counts = new EnumMap<>(ComponentState.class);
        List<MultiGauge.Row<?>> others = new ArrayList<>();
        int wanted = 0;
        for (AppKey application : view.applications()) {
            Map<String, ComponentState> states = view.components(application);
            wanted += states.isEmpty() ? 0 : 1;
            states.forEach((component, state) -> {
                counts.merge(state, 1, Integer::sum);
                if (state != ComponentState.AsWished) {
                    others.add(MultiGauge.Row.of(
                            Tags.of(
                                    "application",
                                    application.toString(),
                                    "component",
                                    component,
                                    "state",
                                    state.name()),
                            1));
                }
            });
        }
        set(applications, wanted);
        components.register(
                Stream.of(ComponentState.values())
                        .<MultiGauge.Row<?>>map(state ->
                                MultiGauge.Row.of(Tags.of("state", state.name()), counts.getOrDefault(state, 0)))
                        .toList(),
                true);
        notAsWished.register(others, true);
    }

    private static void set(MultiGauge gauge, long value) {
        gauge.register(List.<MultiGauge.Row<?>>of(MultiGauge.Row.of(Tags.empty(), value)), true);
    }
}
