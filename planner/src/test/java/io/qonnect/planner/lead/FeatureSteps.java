package io.qonnect.planner.lead;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Objective;
import io.qonnect.kb.application.RankingAlgorithm;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.cluster.ServedApi;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.JobRun;
import io.qonnect.kb.fixture.TestRecords;
import io.qonnect.kb.quantity.EstimatedConsumption;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.Heartbeat;
import io.qonnect.kb.report.Report;
import io.qonnect.kb.score.ComponentScores;
import io.qonnect.kb.score.RunForecast;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealException;
import io.qonnect.kb.seal.SealingKey;
import io.qonnect.kb.seal.SecretSealer;
import io.qonnect.planner.output.OutputReconciler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Steps that the tests of the mesh, of overrides and of priorities have in common. */
final class FeatureSteps {
    static final String SECRET = "{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: marked}}";
    static final String RUN = "run: {finishBy: 12h, takes: 1h}";
    static final Instant CLEAN_HOUR = Instant.EPOCH.plus(Duration.ofHours(2));

    private FeatureSteps() {}

    static void reportApi(LeadFixture lead, String cluster, ServedApi api) {
        Heartbeat heartbeat =
                Heartbeat.builder(250).takesLinks(true).takesMeshLinks(true).build();
        lead.report(cluster, Report.of(lead.incarnation(cluster), lead.next(cluster), heartbeat, api));
        lead.drain();
    }

    /** Delivers scores by which the component {@code job} runs best at {@link #CLEAN_HOUR}, and better in b than in a. The other components fit only a. */
    static void forecast(LeadFixture lead, String... others) {
        RunForecast forecast = new RunForecast(
                List.of(Instant.EPOCH, CLEAN_HOUR),
                List.of(new RunForecast.Measure(Objective.carbon, "g/h", 1, 100, 0.001)),
                List.of(
                        new RunForecast.Cluster("a", List.of(List.of(300.0, 100.0)), EstimatedConsumption.NONE),
                        new RunForecast.Cluster("b", List.of(List.of(400.0, 10.0)), EstimatedConsumption.NONE)));
        List<ComponentScores> scores =
                new ArrayList<>(List.of(scores("job", "a", "b").withForecast(forecast)));
        Stream.of(others).forEach(other -> scores.add(scores(other, "a")));
        lead.give(new LeadInput.SheetRead(
                TestRecords.sheet(LeadFixture.APP, lead.generation(), 100, RankingAlgorithm.Borda, false, scores)));
        lead.drain();
    }

    private static ComponentScores scores(String component, String... clusters) {
        return ComponentScores.withoutOffers(
                component,
                Stream.of(clusters)
                        .map(cluster -> TestRecords.candidate(cluster, 1, 0, List.of()))
                        .toList(),
                clusters.length,
                Map.of(),
                List.of());
    }

    static JobRun run(LeadFixture lead) {
        return Objects.requireNonNull(lead.decision().runs().get("job"));
    }

    /** The keys of a lead, and of the one agent that has a key. */
    static final class Sealing {
        private final Keyring keys = Keyring.generate();
        private final SealingKey agent = SealingKey.generate();
        private final LeadFixture lead;
        private final String cluster;

        Sealing(LeadFixture lead, String cluster) {
            this.lead = lead;
            this.cluster = cluster;
            lead.give(new LeadInput.KeysRead(Set.copyOf(keys.keyIds())));
            lead.agentKeys.put(cluster, agent.publicKey());
            lead.pass(Duration.ofSeconds(1));
        }

        ApplicationSpec seal(ApplicationSpec spec) throws SealException {
            return SealedSpecs.edit(spec, manifest -> SecretSealer.seal(manifest, "shop", keys, any -> List.of()));
        }

        /** Returns what the agent reads in the sealed command of a component. */
        Command opened(Wish wish, String component) throws SealException {
            OutputReconciler output = new OutputReconciler();
            output.onKeys(keys);
            output.onAgentKey(cluster, agent.publicKey());
            output.onWish(wish);
            output.onDecision(lead.decision(), null);
            Command sent = output.next(Integer.MAX_VALUE).stream()
                    .filter(record -> cluster.equals(record.cluster())
                            && record.key().component().equals(component))
                    .flatMap(record -> Json.tryRead(Objects.requireNonNull(record.value()), Command.class).stream())
                    .findFirst()
                    .orElseThrow();
            return Objects.requireNonNull(sent.sealed()).open(cluster, LeadFixture.APP.component(component), agent);
        }
    }
}
