package io.qonnect.kb.decision;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.text.Phrases;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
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
    public static final int WORDING = 2;

    /** Reason code: the component has sealed Secrets, and the cluster's agent has no key to seal its commands for. */
    public static final String NO_AGENT_KEY = EventReasons.NO_AGENT_KEY;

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

    public PendingComponent {
        reasons = reasons == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(reasons));
    }

    /** Whether this reason code is among its reasons. */
    public boolean has(String code) {
        return reasons.containsKey(code);
    }

    public boolean has(PendingReason reason) {
        return has(reason.code());
    }

    /** Returns the most important reason; empty = no cluster fits, or only another release knows the reason. */
    public Optional<PendingReason> mainReason() {
        return Stream.of(PendingReason.values()).filter(this::has).findFirst();
    }

    /** Returns this record with a note at the end of its message. A record that is carried over from a stored decision gets no note twice. */
    public PendingComponent withNote(String note) {
        return adding(note, message + note);
    }

    /** Like {@link #withNote}, for the refusal of one cluster. */
    public PendingComponent withExample(String refusal) {
        return adding(refusal, Phrases.sentence(message) + " For example: " + refusal + ".");
    }

    private PendingComponent adding(String addition, String longer) {
        return message.contains(addition) ? this : new PendingComponent(component, reasons, longer, WORDING, slotId);
    }

    /** Whether the component waits only for a move with data that goes as planned, which is no trouble. */
    public boolean awaitsDataMove() {
        return has(PendingReason.DATA_MOVING) || has(PendingReason.DATA_QUEUED);
    }

    /** Creates a record whose message has this version's wording. */
    public static PendingComponent of(String component, Map<String, Integer> reasons, String message) {
        return new PendingComponent(component, reasons, message, WORDING, null);
    }

    /** Creates a record whose message has this version's wording. */
    public static PendingComponent of(Slot slot, Map<String, Integer> reasons, String message) {
        return new PendingComponent(slot.component(), reasons, message, WORDING, slot.id());
    }

    /** Returns the record of a slot that waits for {@link PendingReason#SPREAD_AWAITED}. */
    public static PendingComponent spreadAwaited(Slot slot) {
        return of(
                slot,
                Map.of(PendingReason.SPREAD_AWAITED.code(), 1),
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

    /** Returns the message with the component's name in front. The releases without a {@link #wording} printed the name even twice. */
    public String describe() {
        return wording > 0 && message.startsWith(component + " ") ? message : component + " is Pending: " + message;
    }
}
