package io.qonnect.testbed.simulation.data;

import io.qonnect.kb.name.ComponentKey;
import io.qonnect.testbed.simulation.Invariant;
import io.qonnect.testbed.simulation.InvariantViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Records the writes that the pods of one component acknowledge, and checks the three rules for data against them. It
 * knows what is on each volume, and reads no record, mark or task.
 */
final class WriteLedger {
    static final String STARTED_ON_MOVED_DATA = "a pod started on moved data";
    static final String RETURNED = "data returned to a former home";
    static final String OVERWRITTEN = "an old copy was overwritten";

    private final SimWorld world;
    private final ComponentKey key;
    private final List<SimComponent> sites = new ArrayList<>();
    private final Map<String, VolumeContent> acknowledged = new TreeMap<>();
    private final Set<String> formerHomes = new TreeSet<>();
    private @Nullable String home;

    /** The claims that a user has deleted while a move had stopped the component. Only snapshots and copies have their writes. */
    private final Set<String> lostInPause = new TreeSet<>();

    /** Whether a user has given the data up, and the component has yet to come to rest on whatever it finds. */
    private boolean givenUp;

    WriteLedger(SimWorld world, ComponentKey key) {
        this.world = world;
        this.key = key;
    }

    void watch(SimComponent site) {
        sites.add(site);
    }

    List<SimComponent> sites() {
        return sites;
    }

    /** Returns the cluster in which pods have started last; null = none has. */
    @Nullable
    String home() {
        return home;
    }

    boolean isGivenUp() {
        return givenUp;
    }

    void giveUp() {
        givenUp = true;
    }

    /** Takes the volumes of a cluster as the component's data from now on; null = it starts empty. */
    void restartFrom(@Nullable SimComponent site) {
        givenUp = false;
        acknowledged.clear();
        lostInPause.clear();
        home = site == null ? null : site.cluster.name;
        sites.forEach(any -> any.volumes.values().forEach(volume -> volume.abandoned = any != site));
        if (site != null) {
            site.volumes.forEach((name, volume) -> acknowledged.put(name, volume.content));
            site.volumes.values().forEach(volume -> volume.overtaken = false);
        }
        world.log(key + " counts its writes again, in " + home);
    }

    /** Notes that an agent runs a version without {@code data}, with which a user accepts the loss of deleted claims. */
    void onRunWithoutData() {
        givenUp |= !lostInPause.isEmpty();
    }

    void onStart(SimComponent site, SimVolume volume, boolean needsPermit) {
        String cluster = site.cluster.name;
        if (!needsPermit) {
            onRunWithoutData();
        }
        checkOneWriter();
        InvariantViolation.unless(
                givenUp ? !needsPermit || !(volume.content.torn() || volume.overtaken) : isCurrent(volume),
                Invariant.Permit,
                "a pod of %s starts in %s on %s with %s, and %s were acknowledged",
                key,
                cluster,
                volume.name,
                volume.content,
                acknowledged(volume.name));
        if (!givenUp && home != null && !home.equals(cluster)) {
            world.note(STARTED_ON_MOVED_DATA, key + " in " + cluster);
            formerHomes.add(home);
            if (formerHomes.contains(cluster)) {
                world.count(RETURNED);
            }
        }
        home = cluster;
        lostInPause.remove(volume.name);
        // a user who starts without a permit on data that was given up takes it as it is
        volume.content = new VolumeContent(volume.content.writes(), false);
        volume.resting = false;
        volume.abandoned = false;
        volume.overtaken = false;
    }

    /** Lets a pod write to a volume, and acknowledge that. */
    void write(SimVolume volume) {
        volume.content = volume.content.plus(world.nextNumber());
        volume.unsaved = true;
        acknowledged.put(volume.name, volume.content);
        for (SimComponent site : sites) {
            SimVolume other = site.volumes.get(volume.name);
            if (other != null && other != volume && other.resting && !other.content.equals(VolumeContent.EMPTY)) {
                other.overtaken = true;
            }
        }
    }

    /** Checks a component with {@code data} whose pods a command is about to stop. */
    void onStop(SimComponent site) {
        if (givenUp && sites.stream().anyMatch(other -> other != site && !other.pods.isGone())) {
            // the component has started afresh elsewhere, as its user has asked
            return;
        }
        site.volumes
                .values()
                .forEach(volume -> InvariantViolation.unless(
                        volume.mistake != SimVolume.Mistake.WhileRunning || !site.pods.protects(volume.name),
                        Invariant.Expendable,
                        "%s is stopped while only its pod keeps %s from being deleted",
                        site,
                        volume.name));
    }

    /** Notes that Kubernetes has deleted a volume. */
    void onGone(SimVolume volume) {
        if (volume.mistake == SimVolume.Mistake.WhileRunning) {
            acknowledged.remove(volume.name);
        } else if (volume.mistake == SimVolume.Mistake.WhileStopped) {
            lostInPause.add(volume.name);
        }
    }

    /** Checks a copy that a move is about to delete. */
    void onDiscard(SimComponent site, SimVolume copy) {
        InvariantViolation.unless(
                givenUp
                        || !lostInPause.contains(copy.name)
                        || isKeptIn(
                                sites.stream().filter(other -> other != site).toList(), copy.name),
                Invariant.Expendable,
                "the copy of %s in %s is deleted, although the original is gone",
                copy.name,
                site);
        onDestroy(site, copy, "deleted");
    }

    /** Checks a volume that a move is about to overwrite or delete. */
    void onDestroy(SimComponent site, SimVolume volume, String how) {
        InvariantViolation.unless(
                !volume.unsaved,
                Invariant.Expendable,
                "%s of %s in %s is %s, and no snapshot has its %s",
                volume.name,
                key,
                site.cluster.name,
                how,
                volume.content);
    }

    /** Checks that one cluster at most has pods, that it has all claims, and that no acknowledged write is gone. */
    void check() {
        if (givenUp) {
            return;
        }
        checkOneWriter();
        List<SimComponent> writers = writers();
        acknowledged.forEach((name, content) -> InvariantViolation.unless(
                content.writes().isEmpty()
                        || (lostInPause.contains(name) && writers.stream().allMatch(site -> !site.hasPermit()))
                        || isKeptIn(writers.isEmpty() ? sites : writers, name),
                Invariant.Acknowledged,
                "no claim %s of %s in %s has the %s that were acknowledged",
                name,
                key,
                writers.isEmpty() ? "any cluster" : writers,
                content));
    }

    private boolean isKeptIn(List<SimComponent> places, String claim) {
        return places.stream()
                .map(site -> site.volumes.get(claim))
                .anyMatch(
                        volume -> volume != null && (!volume.deleting || volume.mistake != null) && isCurrent(volume));
    }

    private void checkOneWriter() {
        InvariantViolation.unless(
                givenUp || writers().size() <= 1, Invariant.OneWriter, "%s has pods in %s", key, writers());
    }

    private List<SimComponent> writers() {
        return sites.stream().filter(site -> site.pods.canWrite()).toList();
    }

    private boolean isCurrent(SimVolume volume) {
        return volume.content.equals(acknowledged(volume.name));
    }

    private VolumeContent acknowledged(String claim) {
        return acknowledged.getOrDefault(claim, VolumeContent.EMPTY);
    }
}
