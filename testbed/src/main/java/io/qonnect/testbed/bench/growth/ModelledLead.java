package io.qonnect.testbed.bench.growth;

import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.ComponentKey;
import io.qonnect.kb.record.Json;
import io.qonnect.planner.lead.InputArrival;
import io.qonnect.planner.lead.LeadCore;
import io.qonnect.planner.lead.LeadCoreSettings;
import io.qonnect.planner.lead.LeadEffect;
import io.qonnect.planner.lead.LeadInput;
import io.qonnect.planner.output.ComponentOutputRecord;
import io.qonnect.planner.output.OutputReconciler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A {@link LeadCore} that holds the lease for ever, with its {@link OutputReconciler} and a log in memory. */
final class ModelledLead {
    private final LeadCore core = new LeadCore(LeadCoreSettings.defaults("qonnect", "lead-1"));
    private final OutputReconciler output = new OutputReconciler();
    private final Supplier<InputArrival> clock;

    ModelledLead(Supplier<InputArrival> clock) {
        this.clock = clock;
    }

    /** Makes this replica the leader. It must have read the reports of the given clusters. */
    void lead(Collection<String> clusters) {
        handle(new LeadInput.TermGranted(1, "term"));
        handle(new LeadInput.LeaseRenewed(Long.MAX_VALUE));
        handle(new LeadInput.SharedCaughtUp());
        handle(new LeadInput.PartitionCaughtUp(0));
        clusters.forEach(cluster -> handle(new LeadInput.ReportsCaughtUp(cluster)));
    }

    /**
     * Passes an input to the {@link LeadCore}. Each resulting decision is acknowledged and fed back at once, in place
     * of a round trip through Kafka. It is still written and parsed as JSON, so that this CPU time is measured.
     */
    void handle(LeadInput input) {
        if (input instanceof LeadInput.WishRead read) {
            output.onWish(read.wish());
        }
        for (LeadEffect effect : core.handle(clock.get(), input)) {
            if (effect instanceof LeadEffect.Append append) {
                readBack(InMemoryPipeline.parse(Json.bytes(append.decision()), Decision.class));
            }
        }
    }

    private void readBack(Decision decision) {
        long offset = core.decisionLog().nextOffset();
        handle(new LeadInput.AppendAcked(decision.stamp(), offset));
        handle(new LeadInput.DecisionRead(offset, decision));
        if (decision.application() != null) {
            output.onDecision(decision, null);
        }
    }

    /** Lets the lead decide, and returns its records for the command topics and the {@code placements} topic. */
    List<ComponentOutputRecord> decide() {
        handle(new LeadInput.EndOfBatch());
        List<ComponentOutputRecord> sent = new ArrayList<>();
        while (output.hasPendingWork()) {
            sent.addAll(output.next(500));
        }
        for (ComponentOutputRecord record : sent) {
            String cluster = record.cluster();
            if (cluster == null) {
                output.onPlacementTail(record.key(), record.value());
            } else {
                output.onCommandTail(cluster, record.key(), record.value());
            }
        }
        return sent;
    }

    /** Returns the {@link Copy} of a component in a cluster according to the newest decision; empty = there is none. */
    Optional<Copy> copy(ComponentKey component, String cluster) {
        return core.decisionLog()
                .decision(component.application())
                .map(decision -> decision.copy(component.component(), cluster));
    }

    long servingCopies() {
        return core.decisionLog().decisions().values().stream()
                .flatMap(decision -> decision.copies().stream())
                .filter(copy -> copy.state() == CopyState.Serving)
                .count();
    }
}
