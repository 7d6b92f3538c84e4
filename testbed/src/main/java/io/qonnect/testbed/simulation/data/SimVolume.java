package io.qonnect.testbed.simulation.data;

import io.qonnect.agent.data.ClaimMark;
import org.jspecify.annotations.Nullable;

/** A claim with its volume. The last four fields are what really happened to it, which no agent can read. */
final class SimVolume {
    /** The beginning of the names of claims that only one pod may mount. */
    static final String SINGLE_POD_CLAIM = "single";

    final String name;
    final String uid;
    VolumeContent content = VolumeContent.EMPTY;
    boolean bound;
    boolean deleting;

    /** When a user has deleted the claim with the current data by mistake; null = nobody has. */
    @Nullable
    Mistake mistake;

    @Nullable
    ClaimMark mark;

    /** Whether the volume has a write that no consistent snapshot has had. */
    boolean unsaved;

    /** Whether the volume was backed up or restored, and no pod has started on it since. */
    boolean resting;

    /** Whether a pod elsewhere has written to a claim of this name while the volume was resting. */
    boolean overtaken;

    /** Whether the volume is left from data that was given up. No move deletes it then, as it may be all that is left. */
    boolean abandoned;

    /** The times at which a claim may be deleted by mistake. */
    enum Mistake {
        /** Kubernetes replaces the claim with an empty one when its pod ends. No move may cause that. */
        WhileRunning,
        /** No pod may start without the claim's data. */
        WhileStopped,
        /** The claim is a copy from a round before the stop, so its original has all writes. */
        EarlyCopy
    }

    SimVolume(String name, String uid) {
        this.name = name;
        this.uid = uid;
    }
}
