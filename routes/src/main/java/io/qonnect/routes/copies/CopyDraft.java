package io.qonnect.routes.copies;

import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.cluster.Resources;
import io.qonnect.kb.decision.Binding;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Extent;
import io.qonnect.kb.decision.Kept;
import io.qonnect.kb.name.Stamp;
import io.qonnect.kb.report.ReportPosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The mutable state of one copy during a planning step. */
final class CopyDraft {
    /** The copy in the newest decision; null = created in this step. */
    final @Nullable Copy before;

    final String component;
    final String cluster;
    CopyState state;
    long generation;
    int replicas;
    Resources request;
    List<Binding> bindings;
    String reason;

    /** See {@link Copy#graceSeconds()}. */
    @Nullable
    Integer graceSeconds;

    /** See {@link Copy#heard()}. */
    @Nullable
    ReportPosition heard;

    /** See {@link Copy#forGood()}. */
    private boolean forGood;

    private boolean restarted;

    /** See {@link Copy#stray()}. */
    private boolean stray;

    /** See {@link Copy#claims()}. */
    private boolean claims;

    CopyDraft(Copy copy) {
        before = copy;
        component = copy.component();
        cluster = copy.cluster();
        state = copy.state();
        generation = copy.generation();
        replicas = copy.replicas();
        request = copy.request();
        bindings = copy.bindings();
        reason = copy.reason();
        graceSeconds = copy.graceSeconds();
        heard = copy.heard();
        forGood = copy.forGood();
        claims = copy.claims();
        stray = copy.stray();
    }

    /** Creates a Preparing copy with the given number of replicas. */
    CopyDraft(ComponentSpec spec, int pods, String cluster, long generation, String reason) {
        this(spec, cluster, generation, reason);
        replicas = pods;
        request = request.plus(spec.perReplica().times(pods - spec.replicas()));
    }

    /** Creates a Preparing copy. */
    CopyDraft(ComponentSpec spec, String cluster, long generation, String reason) {
        before = null;
        component = spec.name();
        this.cluster = cluster;
        state = CopyState.Preparing;
        this.generation = generation;
        replicas = spec.replicas();
        request = spec.totalRequest();
        claims = ClaimRule.hasClaims(spec);
        bindings = List.of();
        this.reason = reason;
    }

    /** Creates a Retired copy for claims left on a cluster, so that they are deleted now. */
    CopyDraft(Kept kept, long generation, String why) {
        before = null;
        component = kept.component();
        cluster = kept.cluster();
        state = CopyState.Retired;
        this.generation = generation;
        request = Resources.ZERO;
        bindings = List.of();
        reason = why;
        forGood = true;
    }

    /**
     * Creates a Retired copy for one that runs although no decision placed it.
     *
     * @param unwished whether no wish names the component; its data then stays, because somebody may have restored it on
     *     purpose
     */
    CopyDraft(StrayCopy found, long generation, String why, boolean unwished) {
        before = null;
        component = found.component();
        cluster = found.cluster();
        state = CopyState.Retired;
        this.generation = generation;
        request = Resources.ZERO;
        bindings = List.of();
        reason = why;
        stray = unwished;
    }

    void become(CopyState next, String why) {
        state = next;
        reason = why;
    }

    /** Retires the copy because no wish names its component any more. */
    void retireForGood(String why) {
        become(CopyState.Retired, why);
        forGood = true;
    }

    /** Restarts the copy with a new stamp, even if nothing else about it changes. */
    void restart(String why) {
        become(CopyState.Preparing, why);
        restarted = true;
    }

    /** Updates the copy to the newest wish. */
    void updateTo(ComponentSpec spec, long newest) {
        generation = newest;
        replicas = spec.replicas();
        request = spec.totalRequest();
        claims = ClaimRule.hasClaims(spec);
    }

    /** See {@link Copy#claims()}. */
    boolean claims() {
        return claims;
    }

    boolean is(CopyState wanted) {
        return state == wanted;
    }

    /**
     * Whether the copy gets a new stamp: its generation, replicas, bindings or run/stop state changed, or it restarts.
     */
    boolean changed() {
        return before == null
                || restarted
                || before.state().runs() != state.runs()
                || before.generation() != generation
                || before.replicas() != replicas
                || !before.bindings().equals(bindings);
    }

    /** Returns the replicas and resources that the copy is to have. */
    Extent extent() {
        return new Extent(replicas, request);
    }

    /**
     * Returns the finished copy for a decision with that stamp. The last two parameters are used only if the copy gets
     * a new stamp.
     */
    Copy finish(Stamp stamp, boolean wasAvailable, Extent has) {
        boolean fresh = changed();
        Extent had = !state.runs() || has.equals(extent()) ? null : has;
        return Copy.builder(component, cluster, state, (before == null || fresh) ? stamp : before.stamp())
                .generation(generation)
                .size(replicas, request)
                .bindings(bindings)
                .wasAvailable((before == null || fresh) ? wasAvailable : before.wasAvailable())
                .reason(reason)
                .exclusive(graceSeconds, heard)
                .forGood(forGood && state == CopyState.Retired)
                .had((before == null || fresh) ? had : before.had())
                .claims(claims)
                .stray(stray && state == CopyState.Retired)
                .build();
    }
}
