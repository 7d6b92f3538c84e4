package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.qonnect.kb.event.EventReasons;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A component that fits no cluster now. It is placed as soon as one has room.
 *
 * @param component name of the component
 * @param reasons number of clusters by reason code
 * @param message one sentence
 * @param wording the {@link #WORDING} of the lead that wrote the message; 0 = it did not say
 * @param slotId see {@link Slot#id()}. The other slots of a spread component may run
 */
public record PendingComponent(
        String component,
        Map<String, Integer> reasons,
        String message,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int wording,
        @JsonProperty("slot") @Nullable String slotId) {
    /**
     * The edition of the messages that this version writes. Raise it with every release that rewords one of them, so
     * that a lead does not take the new words for news; see {@link #isRewordingOf}.
     */
    public static final int WORDING = 1;

    /** Reason code: the component failed on several clusters and is not retried. */
    public static final String REPEATEDLY_FAILED = "RepeatedlyFailed";

    /** Reason code: the component must never run twice, and may still run in an unreachable cluster. */
    public static final String FENCE_AWAITED = EventReasons.FENCE_AWAITED;

    /**
     * Reason code: the component stays in the cluster that has its data or results, although it should move or cannot
     * run in that cluster.
     */
    public static final String DATA_KEPT = EventReasons.DATA_KEPT;

    /** Reason code: the component is stopped while its data moves. */
    public static final String DATA_MOVING = EventReasons.DATA_MOVING;

    /** Reason code: the component runs, and moves with its data when its cluster has sent that of another component. */
    public static final String DATA_QUEUED = "DataQueued";

    /** Reason code: the component should move with its data, and the last attempt has failed. */
    public static final String DATA_MOVE_FAILED = EventReasons.DATA_MOVE_FAILED;

    /** Reason code: the component has Secrets, and what is declared of the cluster that has or claims it does not allow them there. */
    public static final String SECRETS_WITHHELD = EventReasons.SECRETS_WITHHELD;

    /** Reason code: the component has sealed Secrets, and the lead lacks the key that opens them. */
    public static final String KEY_MISSING = EventReasons.KEY_MISSING;

    /** Reason code: the component has sealed Secrets, and the cluster's agent has no key to seal its commands for. */
    public static final String NO_AGENT_KEY = EventReasons.NO_AGENT_KEY;

    /** Reason code: the component should move, and waits until its Job has finished. */
    public static final String JOB_RUNS = "JobRuns";

    /** Reason code: the component should move, and waits because a new copy would lack something that is in force. */
    public static final String IN_FORCE = "InForce";

    /** Reason code: the component should move, and waits until its application is unpaused. */
    public static final String PAUSED = "Paused";

    /**
     * Reason code: the round-trip time from a candidate cluster to that of a connected component is too long or
     * unknown.
     */
    public static final String TOO_FAR = "TooFar";

    /**
     * Reason code: there is no network path for calls between a candidate cluster and the cluster of a connected
     * component.
     */
    public static final String NO_NETWORK_PATH = "NoWay";

    /** Reason code: the cluster has another copy of the component, or the label value of such a cluster. */
    public static final String NOT_APART = "NotApart";

    /** Reason code: further copies wait until leads of earlier releases have learnt that they must not lead. */
    public static final String SPREAD_AWAITED = "SpreadAwaited";

    public PendingComponent {
        reasons = reasons == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(reasons));
    }

    /** Whether this reason code is among its reasons. */
    public boolean has(String code) {
        return reasons.containsKey(code);
    }

    /** Whether the component waits only for a move with data that goes as planned, which is no trouble. */
    public boolean awaitsDataMove() {
        return has(DATA_MOVING) || has(DATA_QUEUED);
    }

    /** Creates a record whose message has this version's wording. */
    public static PendingComponent of(String component, Map<String, Integer> reasons, String message) {
        return new PendingComponent(component, reasons, message, WORDING, null);
    }

    /** Creates a record whose message has this version's wording. */
    public static PendingComponent of(Slot slot, Map<String, Integer> reasons, String message) {
        return new PendingComponent(slot.component(), reasons, message, WORDING, slot.id());
    }

    /** Returns the record of a slot that waits for {@link #SPREAD_AWAITED}. */
    public static PendingComponent spreadAwaited(Slot slot) {
        return of(
                slot,
                Map.of(SPREAD_AWAITED, 1),
                slot.component()
                        + " is spread in a moment. The first spread application of a federation waits until leads of earlier releases know that they must not lead.");
    }

    /** Whether another version has recorded the same reasons for this component, in its own words. */
    public boolean isRewordingOf(PendingComponent other) {
        return wording != other.wording && slot().equals(other.slot()) && reasons.equals(other.reasons);
    }

    /** Returns the slot that has no cluster. */
    public Slot slot() {
        return new Slot(component, slotId);
    }
}
