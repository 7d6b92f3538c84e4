package io.qonnect.testbed.simulation.invariants;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.command.Command;
import io.qonnect.kb.decision.Copy;
import io.qonnect.kb.decision.CopyState;
import io.qonnect.kb.decision.Decision;
import io.qonnect.kb.decision.DecisionLogReducer;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.name.Stamp;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import io.qonnect.testbed.simulation.cluster.LiveObject;
import io.qonnect.testbed.simulation.cluster.SimClusters;
import io.qonnect.testbed.simulation.users.ApplicationVersionHistory;
import io.qonnect.testbed.simulation.users.SimUsers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks that a Kubernetes object is not lost when a new application version lists it under another component. The
 * checks use the published versions and the actual content of the clusters, not the lead's own record of objects.
 */
final class ObjectHandoverRules {
    private final SimUsers users;
    private final SimClusters clusters;
    private final DecisionLogReducer reducer;
    private final JobRules jobRules;
    private final Map<Stamp, Decision> decisions = new HashMap<>();

    ObjectHandoverRules(SimUsers users, SimClusters clusters, DecisionLogReducer reducer, JobRules jobRules) {
        this.users = users;
        this.clusters = clusters;
        this.reducer = reducer;
        this.jobRules = jobRules;
    }

    void effective(Decision decision) {
        AppKey app = Objects.requireNonNull(decision.application());
        decisions.put(decision.stamp(), decision);
        for (Copy copy : decision.copies()) {
            if (copy.state() == CopyState.Serving && users.isRegrouped(app)) {
                clusters.get(copy.cluster())
                        .inventory
                        .objectsOf(app.component(copy.component()))
                        .values()
                        .forEach(object -> object.reliedOn |= object.used && object.generation == copy.generation());
            }
        }
    }

    /**
     * Checks the deletion of an object that is in use and that the application still lists. A PersistentVolumeClaim
     * must not be deleted. Nor must an object that another component is to take over in the same cluster. Any other
     * object must already serve elsewhere, unless it is of a kind that components can share.
     */
    void checkDeletion(String cluster, Command command, String id, LiveObject object) {
        AppKey app = command.component().application();
        Decision cause = decisions.get(command.stamp());
        ApplicationVersionHistory versions = users.versions;
        if (cause == null
                || !object.reliedOn
                || jobRules.hasFinished(command.component(), object.generation)
                || !versions.listsThroughout(app, id, object.generation, cause.generation())) {
            return;
        }
        String deletion = "%s deletes %s of %s at %s"
                .formatted(cluster, id, command.component(), command.stamp().text());
        InvariantViolation.unless(
                !ObjectIds.isClaim(id), Invariant.Handover, "%s with its data, and every version lists it", deletion);
        // also consult the newest decision: by the time a late command arrives, the copy that was to take over the
        // object may have been stopped
        List<Copy> present = reducer.decision(app).map(Decision::copies).orElse(List.of());
        for (Copy copy : cause.copies()) {
            InvariantViolation.unless(
                    !(copy.cluster().equals(cluster)
                            && copy.state().runs()
                            && copy.generation() == cause.generation()
                            && present.stream()
                                    .anyMatch(now -> now.stamp().equals(copy.stamp())
                                            && now.component().equals(copy.component())
                                            && now.cluster().equals(cluster))
                            && copy.component().equals(versions.lister(app, id, copy.generation()))
                            && !hasMovedAway(app, id, copy, cause)),
                    Invariant.Handover,
                    "%s, and %s is to take it over there",
                    deletion,
                    copy.component());
        }
        InvariantViolation.unless(
                !ObjectIds.needsHandover(id)
                        || !versions.listsThroughout(app, id, object.generation, Long.MAX_VALUE)
                        || clusters.all().stream().anyMatch(other -> other.inventory.serves(app, id)),
                Invariant.Handover,
                "%s; every version lists it, and it serves nowhere else",
                deletion);
    }

    /**
     * Whether the component that takes over the object already serves with that object in another cluster. If so, the
     * deleted object is only a leftover of a finished move.
     */
    private boolean hasMovedAway(AppKey app, String id, Copy recipient, Decision cause) {
        return cause.copiesOf(recipient.component()).stream()
                .anyMatch(other -> other.state() == CopyState.Serving
                        && !other.cluster().equals(recipient.cluster())
                        && clusters.get(other.cluster()).inventory.serves(app, id));
    }
}
