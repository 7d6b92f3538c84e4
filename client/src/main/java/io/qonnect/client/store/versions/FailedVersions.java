package io.qonnect.client.store.versions;

import io.qonnect.client.store.FederationView;
import io.qonnect.client.store.RolloutResultIndex.Result;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.Rollout;
import io.qonnect.kb.name.AppKey;
import java.util.Map;
import java.util.Optional;

/** Tells which kept versions of an application are known to have failed in a roll-out. */
public final class FailedVersions {
    private final VersionHistory versions;
    private final Map<Long, Result> results;
    private final Optional<Rollout> newest;

    /**
     * Looks up the roll-outs of an application.
     *
     * @param view has the decisions and the events, as far as the user may read them
     */
    public FailedVersions(VersionHistory versions, FederationView view, AppKey application) {
        this.versions = versions;
        this.results = view.rolloutResults(application);
        this.newest = view.decisionState().decision(application).map(Decision::rollout);
    }

    /** Whether the roll-out of a generation was halted or rolled back, and has not been completed since. */
    public boolean hasFailed(long generation) {
        return results.get(generation) == Result.Failed;
    }

    /**
     * Returns why a version is no safe target of a rollback, as a clause; empty = nothing is known against it. The
     * newest waves that tried its content decide, since a rollback publishes the same content as another generation.
     */
    public Optional<String> objection(ApplicationVersionMetadata version) {
        Optional<Long> tried = versions.all().stream()
                .filter(other -> other.hash().equals(version.hash()))
                .map(ApplicationVersionMetadata::generation)
                .filter(generation -> hasFailed(generation) || results.get(generation) == Result.Proved)
                .findFirst();
        if (tried.isEmpty()) {
            return isAfterBaseline(version.generation())
                    ? Optional.of("its roll-out was never completed")
                    : Optional.empty();
        }
        return tried.filter(this::hasFailed)
                .map(generation -> generation == version.generation()
                        ? "its roll-out failed"
                        : "the same content failed as generation " + generation);
    }

    /** Whether a generation lies between the baseline and the newest roll-out. That is known even after its own records are gone. */
    private boolean isAfterBaseline(long generation) {
        return newest.filter(rollout -> generation < rollout.generation())
                .map(Rollout::baseline)
                .filter(baseline -> baseline < generation)
                .isPresent();
    }
}
