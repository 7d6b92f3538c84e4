package io.qonnect.agent.quota;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.qonnect.agent.inventory.ObjectRef;
import io.qonnect.agent.kinds.OperatorManagedKinds;
import io.qonnect.agent.reconcile.api.ApiFailure;
import io.qonnect.agent.reconcile.api.MemberClusterApi;
import io.qonnect.demand.QuotaAmount;
import io.qonnect.kb.record.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the controller of a refused workload try again at once, by changing an annotation of the workload. No controller
 * watches quotas, and their delay between attempts grows to a quarter of an hour. Not thread safe.
 */
final class RefusedWorkloadWaker {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedWorkloadWaker.class);
    static final String ANNOTATION = "qonnect.io/quota-raised";
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(2);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    private final MemberClusterApi api;
    private final Map<ObjectRef, Attempt> attempts = new HashMap<>();

    private QuotaAmount hard = QuotaAmount.NONE;

    private record Attempt(Instant next, Duration pause) {}

    RefusedWorkloadWaker(MemberClusterApi api) {
        this.api = api;
    }

    /** Notes the limits that admission applies. A raise ends all pauses, since other pods may take what is not used at once. */
    void onLimits(QuotaAmount applied) {
        if (!applied.minus(hard).equals(QuotaAmount.NONE)) {
            attempts.clear();
        }
        hard = applied;
    }

    /** Wakes the workloads, with growing pauses for each that stays refused. */
    void wake(Collection<ObjectRef> refused, Instant now) {
        attempts.keySet().retainAll(refused);
        for (ObjectRef ref : refused) {
            Attempt last = attempts.get(ref);
            // an operator may take a changed annotation for a new version
            if (OperatorManagedKinds.of(ref).isEmpty() && (last == null || !now.isBefore(last.next()))) {
                Duration pause = last == null
                        ? FIRST_PAUSE
                        : Collections.min(List.of(last.pause().multipliedBy(2), LONGEST_PAUSE));
                attempts.put(ref, new Attempt(now.plus(pause), pause));
                annotate(ref, now);
            }
        }
    }

    private void annotate(ObjectRef ref, Instant now) {
        ObjectNode metadata = Json.mapper().createObjectNode();
        metadata.putObject("annotations").put(ANNOTATION, now.toString());
        try {
            Optional<JsonNode> live = api.get(ref);
            if (live.isPresent()) {
                api.patchMetadata(ref, live.get(), metadata);
            }
        } catch (ApiFailure failure) {
            LOG.info(
                    "a refused workload is left to its controller's next attempt object={} why={}",
                    ref.text(),
                    failure.getMessage());
        }
    }
}
