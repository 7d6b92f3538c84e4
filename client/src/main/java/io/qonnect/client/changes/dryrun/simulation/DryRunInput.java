package io.qonnect.client.changes.dryrun.simulation;

import io.qonnect.admission.change.ChangeAdmission;
import io.qonnect.client.store.ClusterRecords;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.builder.RecordStyle;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.name.AppKey;
import io.qonnect.qos.sheet.ScoreRequest;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.immutables.value.Value;

/**
 * The records from which a dry run starts. Immutable.
 *
 * @param systemId installation id in the decision log
 * @param epoch highest epoch in the decision log
 * @param decisions the newest effective decision of each application
 * @param lost clusters that fall silent now, although their records show them alive
 */
@Value.Builder
@RecordStyle
public record DryRunInput(
        String systemId,
        long epoch,
        Map<String, ClusterRecords> clusters,
        Map<AppKey, Wish> wishes,
        Map<AppKey, Decision> decisions,
        Set<String> lost)
        implements WithDryRunInput {

    public DryRunInput {
        clusters = Collections.unmodifiableSortedMap(new TreeMap<>(clusters));
        wishes = Collections.unmodifiableSortedMap(new TreeMap<>(wishes));
        decisions = Collections.unmodifiableSortedMap(new TreeMap<>(decisions));
        lost = Set.copyOf(lost);
    }

    /** Returns a copy of this input in which a cluster is changed or added. */
    public DryRunInput with(ClusterRecords cluster) {
        Map<String, ClusterRecords> all = new TreeMap<>(clusters);
        all.put(cluster.name(), cluster);
        return withClusters(all);
    }

    /** Returns a copy of this input with a newer wish. */
    public DryRunInput with(Wish wish) {
        Map<AppKey, Wish> all = new TreeMap<>(wishes);
        all.put(wish.application(), wish);
        return withWishes(all);
    }

    public DryRunInput withLostClusters(Set<String> names) {
        return withLost(names);
    }

    /**
     * Wraps a spec in the {@link Wish} that submitting it would produce. A changed spec gets the next generation
     * number. An unchanged spec returns the existing {@code Wish}.
     */
    public Wish accepted(AppKey application, ApplicationSpec wanted) {
        String hash = ApplicationSpecHasher.of(wanted);
        Wish inForce = wishes.get(application);
        if (inForce != null
                && ChangeAdmission.isSameVersion(
                        inForce,
                        Wish.builder(application, inForce.generation(), hash)
                                .spec(wanted)
                                .build()
                                .published(inForce.author(), inForce.at())
                                .ownedBy(inForce.owner()))) {
            return inForce;
        }
        Decision decision = decisions.get(application);
        long newest =
                Math.max(decision == null ? -1 : decision.generation(), inForce == null ? -1 : inForce.generation());
        return Wish.builder(application, newest + 1, hash).spec(wanted).build();
    }

    /**
     * Returns the input that the Score stage would get for an application now. The application must have a spec that is
     * not a deletion.
     */
    public ScoreRequest scoreRequest(AppKey application, Instant now) {
        return new ScoreSimulator(this, now).request(Objects.requireNonNull(wishes.get(application)));
    }
}
