package io.qonnect.kb.decision;

import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds a {@link Decision} field by field. Fields that are not set are empty. */
public final class DecisionBuilder {
    private final Decision.Kind kind;
    private final Stamp stamp;
    private final String term;
    private final String systemId;
    private final Instant at;
    private final String lead;
    private @Nullable AppKey application;
    private long generation;
    private boolean deleted;
    private List<Copy> copies = List.of();
    private List<PendingComponent> pending = List.of();
    private @Nullable DecisionTrigger trigger;
    private @Nullable DecisionInputs inputs;
    private List<ClusterChoice> choices = List.of();
    private List<RetainedVolumeClaims> kept = List.of();
    private Map<String, String> homes = Map.of();
    private Map<String, Map<String, String>> failures = Map.of();
    private List<CopyObjects> objects = List.of();
    private Map<String, LastMove> moves = Map.of();
    private Map<String, TrialMove> trials = Map.of();
    private @Nullable Pause pause;

    DecisionBuilder(Decision.Kind kind, Stamp stamp, String term, String systemId, Instant at, String lead) {
        this.kind = kind;
        this.stamp = stamp;
        this.term = term;
        this.systemId = systemId;
        this.at = at;
        this.lead = lead;
    }

    public DecisionBuilder application(@Nullable AppKey application, long generation) {
        this.application = application;
        this.generation = generation;
        return this;
    }

    public DecisionBuilder deleted(boolean deleted) {
        this.deleted = deleted;
        return this;
    }

    public DecisionBuilder copies(List<Copy> copies) {
        this.copies = copies;
        return this;
    }

    public DecisionBuilder pending(List<PendingComponent> pending) {
        this.pending = pending;
        return this;
    }

    public DecisionBuilder trigger(@Nullable DecisionTrigger trigger) {
        this.trigger = trigger;
        return this;
    }

    public DecisionBuilder cited(@Nullable DecisionInputs inputs) {
        this.inputs = inputs;
        return this;
    }

    public DecisionBuilder choices(List<ClusterChoice> choices) {
        this.choices = choices;
        return this;
    }

    public DecisionBuilder kept(List<RetainedVolumeClaims> kept) {
        this.kept = kept;
        return this;
    }

    public DecisionBuilder homes(Map<String, String> homes) {
        this.homes = homes;
        return this;
    }

    public DecisionBuilder failures(Map<String, Map<String, String>> failures) {
        this.failures = failures;
        return this;
    }

    public DecisionBuilder objects(List<CopyObjects> objects) {
        this.objects = objects;
        return this;
    }

    public DecisionBuilder moves(Map<String, LastMove> moves) {
        this.moves = moves;
        return this;
    }

    public DecisionBuilder trials(Map<String, TrialMove> trials) {
        this.trials = trials;
        return this;
    }

    public DecisionBuilder pause(@Nullable Pause pause) {
        this.pause = pause;
        return this;
    }

    public Decision build() {
        return new Decision(
                kind,
                stamp.epoch(),
                stamp.seq(),
                term,
                systemId,
                at,
                lead,
                application,
                generation,
                deleted,
                copies,
                pending,
                trigger,
                inputs,
                choices,
                kept,
                homes,
                failures,
                objects,
                moves,
                trials,
                pause);
    }
}
