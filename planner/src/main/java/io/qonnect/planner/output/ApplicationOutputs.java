package io.qonnect.planner.output;

import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ClusterOverrides;
import io.qonnect.kb.application.ComponentSpec;
import io.qonnect.kb.application.DataObjects;
import io.qonnect.kb.application.SealedSpecs;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.data.DataTask;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyObjects;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.seal.SealException;
import io.qonnect.planner.baseline.RolloutWishes;
import io.qonnect.planner.render.CommandRenderer;
import io.qonnect.planner.render.CopyCommandRenderer;
import io.qonnect.planner.render.HookCommandEditor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The wishes and the newest decision of one application, from which its commands are rendered. */
final class ApplicationOutputs {
    private final AppKey key;
    private final RolloutWishes rolloutWishes = new RolloutWishes();
    private @Nullable Wish newest;
    private @Nullable Decision decision;
    private @Nullable String trace;

    // A decision has lists. Searching them for each of several hundred sites would take quadratic time.
    private final Map<OutputKey, Copy> copies = new HashMap<>();
    private final Map<OutputKey, CopyObjects> objects = new HashMap<>();

    ApplicationOutputs(AppKey key) {
        this.key = key;
    }

    /** Takes a record of the topic {@code applications}, and returns whether more commands can be rendered now. */
    boolean onWish(Wish wish) {
        rolloutWishes.onWish(wish);
        if (newest == null || newest.generation() < wish.generation() || wish.restates(newest)) {
            newest = wish;
            return true;
        }
        return false;
    }

    void onBaseline(@Nullable Wish baseline) {
        rolloutWishes.onStored(baseline);
    }

    void onDecision(Decision effective, @Nullable String ofTrace) {
        rolloutWishes.onDecision(effective);
        decision = effective.isLast() ? null : effective;
        trace = ofTrace;
        copies.clear();
        objects.clear();
        effective.copies().forEach(copy -> copies.put(outputKey(copy.component(), copy.cluster()), copy));
        effective.objects().forEach(of -> objects.put(outputKey(of.component(), of.cluster()), of));
    }

    @Nullable
    Decision decision() {
        return decision;
    }

    @Nullable
    String trace() {
        return trace;
    }

    /** Whether nothing is left that a command could be rendered from, now or after a decision that is yet to be read. */
    boolean canBeDropped() {
        return decision == null && (newest == null || newest.deleted()) && rolloutWishes.stored() == null;
    }

    /** Returns the copy whose command has this key; null = the decision has none. */
    @Nullable
    Copy copy(OutputKey outputKey) {
        return copies.get(outputKey);
    }

    /** Returns the keys of the commands and placements that follow from the decision. */
    Set<OutputKey> keys() {
        Set<OutputKey> keys = new HashSet<>(copies.keySet());
        if (decision != null) {
            decision.copies().forEach(copy -> keys.add(outputKey(copy.component(), "")));
            decision.choices().forEach(choice -> keys.add(outputKey(choice.component(), "")));
            decision.pending().forEach(pending -> keys.add(outputKey(pending.component(), "")));
            decision.runs().keySet().forEach(component -> keys.add(outputKey(component, "")));
        }
        return keys;
    }

    private OutputKey outputKey(String component, String cluster) {
        return new OutputKey(key.component(component), cluster);
    }

    /** Whether a wish is the newest one in another form, so that the commands in the topics have the wrong form. */
    boolean isRestatedBy(Wish wish) {
        return newest != null && wish.restates(newest);
    }

    /** Whether a newer wish than the copy's is known. */
    boolean isSuperseded(Copy copy) {
        return newest != null && newest.generation() > copy.generation();
    }

    /**
     * Renders the command that runs or stops a copy. Returns null if the copy should run but has neither the newest
     * wish nor one of the roll-out, so that its manifests are not available.
     */
    @Nullable
    Command render(Copy copy, CommandSealer sealer) throws SealException {
        CopyObjects own = objects.getOrDefault(
                outputKey(copy.component(), copy.cluster()), CopyObjects.unknown(copy.component(), copy.cluster()));
        if (!needsManifests(copy)) {
            Command stop = CopyCommandRenderer.retire(key, copy, own);
            return newest == null ? stop : CopyCommandRenderer.withSkippedObjects(stop, newest);
        }
        Wish wish = wishOf(copy);
        if (wish == null || wish.spec() == null) {
            return null;
        }
        ApplicationSpec spec = wish.spec();
        ComponentSpec component = spec.component(copy.component()).orElse(null);
        if (component == null) {
            return null;
        }
        ApplicationSpec clear = ClusterOverrides.apply(
                isSealed(copy) ? sealer.open(spec, component, key.namespace()) : spec, copy.clusterValues());
        if (copy.state() == CopyState.Retired) {
            return CommandRenderer.stop(key, copy)
                    .withDataObjects(DataObjects.of(
                            clear, clear.component(copy.component()).orElseThrow()));
        }
        Command run = CopyCommandRenderer.run(
                clear,
                clear.component(copy.component()).orElseThrow(),
                own,
                whole -> CommandRenderer.run(key, copy, whole, spec.isExclusive()));
        if (component.orderedHooks()) {
            run = HookCommandEditor.forRun(run, copy.hooks());
        }
        return CopyCommandRenderer.withOutsideObjects(CopyCommandRenderer.withProviders(run, spec, copy), wish, own);
    }

    /** Whether the command that {@link #render} makes for a copy has values that its wish has sealed. */
    boolean isSealed(Copy copy) {
        Wish wish = needsManifests(copy) ? wishOf(copy) : null;
        ApplicationSpec spec = wish == null ? null : wish.spec();
        return spec != null
                && spec.component(copy.component())
                        .filter(component -> SealedSpecs.hasSealedValues(spec, component))
                        .isPresent();
    }

    private static boolean needsManifests(Copy copy) {
        DataTask task = copy.data();
        return copy.state() != CopyState.Retired || (task != null && task.kind().copies());
    }

    private @Nullable Wish wishOf(Copy copy) {
        return newest != null && newest.generation() == copy.generation() && !newest.deleted()
                ? newest
                : rolloutWishes.find(copy.generation());
    }
}
