package io.qonnect.testbed.simulation.federation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.RolloutSpec;
import io.qonnect.kb.application.Spread;
import io.qonnect.kb.cluster.Tier;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.fixture.Bookinfo;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.simulation.DiscreteEventEngine;
import io.qonnect.testbed.simulation.Fault;
import io.qonnect.testbed.simulation.Feature;
import io.qonnect.testbed.simulation.SimulationOptions;
import io.qonnect.testbed.simulation.central.SimLead;
import io.qonnect.testbed.simulation.model.SimEnvironment;
import io.qonnect.testbed.simulation.model.SimKafkaTopics;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Publishes a version that never becomes ready to 50 sites, and takes every lead's memory and the old wish away meanwhile. */
class BadVersionAtFiftySitesTest {
    private static final AppKey APP = AppKey.parse("app-1");
    private static final ComponentKey TILL = APP.component("till");

    /** Two thirds of the clusters are at the edge or in the fog. */
    private final SimEnvironment world = new SimEnvironment(
            new SimulationOptions(1, 1, 75, 1, 2, 0, 0, new EnumMap<>(Fault.class), List.of(Feature.Spread)));

    private final SimulatedFederation federation = new SimulatedFederation(world);

    @ParameterizedTest(name = "the lead is killed after {0} ms")
    @ValueSource(ints = {0, 1_500, 3_200})
    @Tag("slow")
    void reachesOneSiteWhichGoesBack(int killedAfterMillis) {
        world.clusterNames()
                .forEach(cluster -> federation.operators.publish(federation.operators.registration(cluster)));
        federation.assess.start();
        federation.score.start();
        long good = federation.users.publishNext(APP, version("till:1"));
        run(10_000);
        assertThat(sitesWith(good)).hasSize(50);
        Map<String, Long> changes = changes();

        long bad = federation.users.publishNext(APP, version("till:2-hangs"));
        run(killedAfterMillis);
        world.inputs().stream()
                .filter(topic -> !topic.equals(SimKafkaTopics.DECISIONS))
                .forEach(world.log::keepOnlyNewest);
        federation.leads.forEach(SimLead::kill);
        run(12_000);

        assertThat(world.log.topic(SimKafkaTopics.APPLICATIONS).get(0))
                .as("the good wish")
                .isNull();
        assertThat(federation.decisionLog.reducer().decision(APP).orElseThrow().rollout())
                .extracting(Rollout::state, Rollout::baseline, Rollout::generation)
                .containsExactly(Rollout.State.RolledBack, good, bad);
        assertThat(sitesWith(good)).hasSize(50);
        assertThat(changes().entrySet())
                .filteredOn(site -> !site.getValue().equals(changes.get(site.getKey())))
                .singleElement()
                .satisfies(site -> assertThat(site.getValue())
                        .as("roll-outs: the first, the bad one, and the way back")
                        .isEqualTo(3));
    }

    private static ApplicationSpec version(String image) {
        ComponentSpec till = Bookinfo.component("till", Tier.edge)
                .withTiers(List.of(Tier.edge, Tier.fog))
                .withSpread(Spread.all(List.of()));
        till.manifests()
                .forEach(manifest -> manifest.findParents("image")
                        .forEach(container -> ((ObjectNode) container).put("image", image)));
        return new SpecBuilder()
                .component(till)
                .build()
                .withRollout(new RolloutSpec(
                        List.of(new RolloutSpec.Wave(1, false, Map.of()), new RolloutSpec.Wave(25, true, Map.of())),
                        1,
                        RolloutSpec.OnFailure.Rollback,
                        null));
    }

    private void run(long millis) {
        world.engine.runUntil(world.engine.now() + millis * DiscreteEventEngine.MS);
    }

    /** Returns the sites whose healthy pods run the command of a copy with the given generation. */
    private List<String> sitesWith(long generation) {
        return federation.decisionLog.reducer().decision(APP).orElseThrow().copies().stream()
                .filter(copy -> copy.generation() == generation
                        && copy.stamp()
                                .equals(federation
                                        .clusters
                                        .get(copy.cluster())
                                        .objects
                                        .healthyPodsStamp(TILL)))
                .map(Copy::cluster)
                .toList();
    }

    private Map<String, Long> changes() {
        return federation.clusters.all().stream()
                .collect(Collectors.toMap(cluster -> cluster.name, cluster -> cluster.objects.changes()));
    }
}
