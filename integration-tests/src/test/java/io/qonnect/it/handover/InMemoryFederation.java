package io.qonnect.it.handover;

import com.fasterxml.jackson.databind.JsonNode;
import io.qonnect.agent.inventory.InventoryEntry;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.reconcile.ComponentReconciler;
import io.qonnect.agent.reconcile.InMemoryMemberApi;
import io.qonnect.agent.reconcile.TestReconcilers;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.OwnershipLabeler;
import io.qonnect.agent.reconcile.command.CommandOutcome;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.fixture.SpecBuilder;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.report.ComponentReport;
import io.qonnect.kb.report.CopyCondition;
import io.qonnect.planner.lead.LeadFixture;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.planner.output.OutputReconciler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;

/**
 * Runs the production lead, renderer and agent reconciler on in-memory clusters. Commands are executed one at a time in
 * a random order, and old commands are repeated, as after drift or a restart. A copy is Available once its command is
 * applied.
 */
final class InMemoryFederation {
    static final List<String> CLUSTERS = List.of("a", "b", "c");

    final LeadFixture lead = new LeadFixture();

    private final Random random;
    private final OutputReconciler output = new OutputReconciler();
    private final Map<String, InMemoryMemberApi> apis = new TreeMap<>();
    private final Map<String, ComponentReconciler> agents = new TreeMap<>();
    private final Map<String, Delivery> commands = new TreeMap<>();
    private final List<String> open = new ArrayList<>();
    private int decisionsSeen;
    private long generation;

    private record Delivery(String cluster, Command command) {}

    InMemoryFederation(Random random) {
        this.random = random;
        for (String cluster : CLUSTERS) {
            InMemoryMemberApi api = new InMemoryMemberApi();
            lead.cluster(cluster);
            apis.put(cluster, api);
            agents.put(cluster, TestReconcilers.reconciler(api, new OwnershipLabeler("qonnect")));
        }
    }

    /**
     * Publishes a version of the application and its score sheet. The sheet's lines have the format of
     * {@link LeadFixture#sheet}.
     */
    void publish(SpecBuilder spec, List<String> sheet) {
        Wish wish = spec.wish(LeadFixture.APP, ++generation);
        output.onWish(wish);
        lead.wish(wish);
        lead.sheet(sheet.toArray(String[]::new));
        send();
    }

    /** Executes one command, or lets time pass. Returns whether anything is left to do. */
    boolean step() throws ApiFailure {
        if (random.nextInt(4) == 0 && !commands.isEmpty()) {
            open.add(List.copyOf(commands.keySet()).get(random.nextInt(commands.size())));
        }
        boolean busy = !open.isEmpty();
        if (busy && random.nextInt(5) > 0) {
            execute(open.remove(random.nextInt(open.size())));
        } else {
            lead.pass(Duration.ofMillis(700));
        }
        return send() || lead.decision().copies().stream().anyMatch(copy -> copy.state() != CopyState.Serving);
    }

    private void execute(String key) throws ApiFailure {
        Delivery delivery = commands.get(key);
        if (delivery == null) {
            return;
        }
        Command command = delivery.command();
        InMemoryMemberApi api = api(delivery.cluster());
        ComponentReconciler agent = Objects.requireNonNull(agents.get(delivery.cluster()));
        CommandOutcome outcome = agent.reconcile(command, api.inventory(LeadFixture.APP));
        switch (outcome.phase()) {
            case Applied -> lead.report(delivery.cluster(), report(command, CopyCondition.Available, 1));
            case Stopping -> open.add(key);
            case ObjectsGone -> {
                InventoryEntry entry = agent.recordGone(command.component(), outcome.inventory(), Instant.EPOCH)
                        .components()
                        .get(command.component().component());
                ComponentReport gone = report(command, CopyCondition.Gone, 0);
                lead.report(
                        delivery.cluster(),
                        entry == null || entry.kept().isEmpty()
                                ? gone
                                : gone.withKeptClaims(entry.kept().toString()));
            }
            default -> throw new AssertionError(key + " is " + outcome.phase() + ": " + outcome.message());
        }
    }

    private static ComponentReport report(Command command, CopyCondition condition, int pods) {
        return ComponentReport.builder(command.component(), command.stamp(), command.generation(), condition)
                .podsScheduled(true)
                .readyReplicas(pods)
                .wantedReplicas(pods)
                .build();
    }

    /** Sends the commands of new decisions. Returns whether there were any decisions. */
    private boolean send() {
        boolean decided = decisionsSeen < lead.log.size();
        while (decisionsSeen < lead.log.size()) {
            output.onDecision(lead.log.get(decisionsSeen++), null);
        }
        while (output.hasPendingWork()) {
            for (ComponentOutputRecord record : output.next(100)) {
                String cluster = record.cluster();
                byte[] value = record.value();
                String key = record.key() + "@" + cluster;
                if (cluster != null && value != null) {
                    commands.put(
                            key,
                            new Delivery(
                                    cluster, Json.tryRead(value, Command.class).orElseThrow()));
                    open.add(key);
                } else {
                    commands.remove(key);
                }
            }
        }
        return decided;
    }

    /** Returns the live object of a manifest in each cluster that has it, by cluster. */
    Map<String, JsonNode> find(JsonNode manifest) {
        Map<String, JsonNode> found = new TreeMap<>();
        apis.forEach((cluster, api) -> api.find(ObjectRef.of(manifest)).ifPresent(live -> found.put(cluster, live)));
        return found;
    }

    InMemoryMemberApi api(String cluster) {
        return Objects.requireNonNull(apis.get(cluster));
    }
}
