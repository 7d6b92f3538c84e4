package io.qonnect.gateway.hub;

import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.admission.change.ObjectDeletion;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.record.ChangeHeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Matches the objects that a resource gives up, by its deletion or by a change, with the resources of its namespace
 * that list them. The giver waits until such a taker is accepted, so the objects are never deleted in between.
 */
final class HandoverMatcher {
    static final String WAITING = "HandingOver";

    /**
     * How long a change that destroys data waits for a taker to appear. Tools apply and prune the resources of one
     * commit in any order.
     */
    static final Duration GRACE = Duration.ofSeconds(15);

    /** How often a giver looks at its takers again. */
    static final Duration RECHECK = Duration.ofSeconds(2);

    private final HubContext context;
    private final ResourceContentCache contents;

    HandoverMatcher(HubContext context, ResourceContentCache contents) {
        this.context = context;
        this.contents = contents;
    }

    /**
     * Returns the applications of this hub that have objects which a resource lists, and whose own resources give these
     * up.
     */
    ChangeHeaders.Offers offersTo(HubResource taker) {
        Set<String> wanted = contents.of(taker).objects();
        List<String> givers = new ArrayList<>();
        List<String> leaving = new ArrayList<>();
        for (HubResource giver : neighbours(taker)) {
            Set<String> held = giver.key()
                    .flatMap(context::owned)
                    .flatMap(Wish::wanted)
                    .map(CurrentVersion::objectsOf)
                    .orElse(Set.of());
            if (!Collections.disjoint(held, wanted) && givesUp(giver, held, wanted)) {
                givers.add(giver.name());
                if (giver.deletedAt() != null) {
                    leaving.add(giver.name());
                }
            }
        }
        return new ChangeHeaders.Offers(givers, leaving);
    }

    /** An orphaned application runs on as it is, so it passes to a taker only as a whole. */
    private boolean givesUp(HubResource giver, Set<String> held, Set<String> wanted) {
        if (giver.deletedAt() != null) {
            return !giver.orphans() || wanted.containsAll(held);
        }
        ResourceContentCache.Content content = contents.of(giver);
        return content.hash() != null && held.stream().filter(wanted::contains).noneMatch(content.objects()::contains);
    }

    /**
     * Returns why a resource must not give up objects yet; empty = no other resource waits for them. A taker that
     * cannot be accepted keeps the giver waiting only for objects that may hold data.
     *
     * @param objects the objects of the giver's application that its deletion or change would remove
     */
    Optional<ResourceHealth> whyWait(HubResource giver, Set<String> objects) {
        if (objects.isEmpty()) {
            return Optional.empty();
        }
        for (HubResource taker : neighbours(giver)) {
            Set<String> wanted = taker.deletedAt() == null ? contents.of(taker).objects() : Set.of();
            List<String> passing =
                    objects.stream().filter(wanted::contains).sorted().toList();
            boolean stuck = isStuck(taker);
            boolean partOfOrphan =
                    giver.deletedAt() != null && giver.orphans() && (stuck || !wanted.containsAll(objects));
            if (!passing.isEmpty()
                    && !partOfOrphan
                    && (!stuck || passing.stream().anyMatch(HandoverMatcher::mayHoldData))) {
                return Optional.of(new ResourceHealth(
                        stuck ? ResourceHealth.Kind.Stalled : ResourceHealth.Kind.Reconciling,
                        WAITING,
                        "This waits until the resource " + taker.name()
                                + " is accepted. If it is not, see its status, and correct or delete it. It takes over "
                                + String.join(", ", passing) + "."));
            }
        }
        return Optional.empty();
    }

    /** Whether the present spec of a resource is not accepted for another reason than the objects that it waits for. */
    private static boolean isStuck(HubResource taker) {
        ResourceStatus status = taker.status();
        return status.observedGeneration() == taker.generation()
                && !ErrorCodes.OBJECT_OWNED.equals(status.code())
                && (status.code() != null
                        || Set.of(WAITING, "TakenOver", "Superseded").contains(status.reason()));
    }

    private static boolean mayHoldData(String object) {
        return ObjectIds.isClaim(object)
                || ObjectIds.isCustom(object)
                || ObjectIds.kind(object).equals("StatefulSet");
    }

    /**
     * Whether replacing a version may destroy data; {@code next} is null for a deletion. An operator's claims go with
     * its custom resource.
     */
    static boolean destroysData(ApplicationSpec current, @Nullable ApplicationSpec next) {
        return ObjectDeletion.of(current, next).stream()
                .anyMatch(deletion -> !deletion.kept() && mayHoldData(deletion.object()));
    }

    private List<HubResource> neighbours(HubResource resource) {
        return context.hub().resources().stream()
                .filter(other -> other.namespace().equals(resource.namespace())
                        && !other.name().equals(resource.name()))
                .sorted(Comparator.comparing(HubResource::name))
                .toList();
    }
}
