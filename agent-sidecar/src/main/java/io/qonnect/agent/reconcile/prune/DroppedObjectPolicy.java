package io.qonnect.agent.reconcile.prune;

import io.qonnect.kb.application.ObjectIds;
import io.qonnect.kb.application.manifest.ManifestKind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides which of the objects that a version dropped must stay. An object stays while something uses it, or while its
 * successor does not serve. Time plays no part. All objects are named as by {@link ObjectIds}.
 */
public final class DroppedObjectPolicy {
    private static final Set<String> WORKLOADS = ManifestKind.names(ManifestKind::isLongRunning);
    private static final Set<String> NEEDED_TO_SERVE = ManifestKind.names(ManifestKind::isNeededToServe);

    private DroppedObjectPolicy() {}

    /**
     * An object that exists and that the newest version does not list.
     *
     * @param uses the objects that this one needs while it stays, such as the ConfigMaps of a Deployment
     * @param successorsWithoutAddress the entries that replace this one and have no address yet; empty unless this
     *     object has an address itself
     */
    public record Dropped(String id, Set<String> uses, List<String> successorsWithoutAddress) {}

    /**
     * The state of the component.
     *
     * @param available whether the objects of the newest version are Available
     * @param fenced whether the component must never run twice, so that nothing waits for a successor
     * @param hasClaims whether the component has volume claims, which two workloads must not write to
     * @param users for each object in use, a pod or a controller that uses it
     */
    public record Facts(boolean available, boolean fenced, boolean hasClaims, Map<String, String> users) {}

    /** Why an object stays. */
    public enum Cause {
        NotAvailable,
        NoAddress,
        InUse
    }

    /**
     * The reason for which one object stays.
     *
     * @param other the user of the object, or the successor without an address; empty for {@link Cause#NotAvailable}
     */
    public record Stay(Cause cause, String other) {}

    /** Returns the objects that stay. All others are to be removed now. */
    public static SortedMap<String, Stay> staying(List<Dropped> dropped, Facts facts) {
        Map<String, Dropped> candidates = new TreeMap<>();
        dropped.stream()
                .filter(object -> mayStay(object.id(), facts.fenced() || facts.hasClaims()))
                .forEach(object -> candidates.put(object.id(), object));
        SortedMap<String, Stay> staying = new TreeMap<>();
        for (Dropped object : candidates.values()) {
            String user = facts.users().get(object.id());
            boolean waits = !facts.fenced() && !ObjectIds.isClaim(object.id());
            if (user != null) {
                staying.put(object.id(), new Stay(Cause.InUse, user));
            } else if (waits && !facts.available()) {
                staying.put(object.id(), new Stay(Cause.NotAvailable, ""));
            } else if (waits && !object.successorsWithoutAddress().isEmpty()) {
                staying.put(
                        object.id(),
                        new Stay(
                                Cause.NoAddress,
                                object.successorsWithoutAddress().get(0)));
            }
        }
        Deque<Dropped> open = new ArrayDeque<>(candidates.values());
        open.removeIf(object -> !staying.containsKey(object.id()));
        while (!open.isEmpty()) {
            Dropped user = open.remove();
            for (Dropped used : candidates.values()) {
                if (user.uses().contains(used.id())
                        && staying.putIfAbsent(used.id(), new Stay(Cause.InUse, user.id())) == null) {
                    open.add(used);
                }
            }
        }
        return staying;
    }

    /**
     * Whether an object may stay to serve. A Job may not, as its work would be done twice. A policy, a right or an
     * autoscaler may not, as it would work against the new version. {@link LeavingPodFinder} finds the policies that do not.
     *
     * @param withoutOverlap whether an old and a new workload must not run at the same time
     */
    public static boolean mayStay(String id, boolean withoutOverlap) {
        String kind = ObjectIds.kind(id);
        return WORKLOADS.contains(kind) ? !withoutOverlap : NEEDED_TO_SERVE.contains(kind) || ObjectIds.isClaim(id);
    }
}
