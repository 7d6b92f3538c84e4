package io.qonnect.streams.intake;

import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.VersionTopicKeys;
import io.qonnect.streams.core.StreamEffect;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last few specs of each application in the compacted topic {@code versions}. Each application has a fixed
 * number of record keys, called slots (see {@link VersionTopicKeys}). When all are in use, a new spec takes the slot of
 * the oldest, which compaction then removes. This class remembers which version is in which slot, and the content of only the versions that were replaced last.
 */
final class VersionArchive {
    /**
     * Prefix of the state store keys under which each application's {@link Slots} are stored:
     * {@code versions/namespace/name}.
     */
    static final String KEY = "versions/";

    /**
     * The used slots (record keys in {@code versions}) of an application.
     *
     * @param generations the generation in each slot
     * @param changed time of the newest version
     */
    record Slots(List<Long> generations, Instant changed) {}

    private final Map<AppKey, Slots> applications = new HashMap<>();

    /**
     * Applications for which the last call of {@link #expire} wrote tombstones. The next call removes them from the
     * state store.
     */
    private final Set<AppKey> cleared = new HashSet<>();

    /** How many replaced versions stay in memory. */
    private static final int RECENT = 64;

    /** The versions that were replaced last, oldest first. The topic may not have them yet, because it is written in the background. */
    private final Deque<CurrentVersion> recent = new ArrayDeque<>();

    private final KeptVersions archived;

    VersionArchive(KeptVersions archived) {
        this.archived = archived;
    }

    /** Returns the kept versions of an application. The current version may be among them. */
    List<Wish> kept(AppKey application) {
        List<Long> generations = generations(application);
        List<Wish> known = new ArrayList<>(recent.stream()
                .filter(version -> version.key().equals(application) && generations.contains(version.generation()))
                .map(version -> version.wish().get())
                .toList());
        // one of the generations is the current one, which the caller has
        if (generations.isEmpty() || known.size() < generations.size() - 1) {
            known.addAll(0, archived.of(application));
        }
        return known;
    }

    void restore(String key, Slots slots) {
        applications.put(AppKey.parse(key.substring(KEY.length())), slots);
    }

    /**
     * Archives a newly accepted application version, and archives the replaced version again. The replaced version may
     * be missing from {@code versions}, if an older release accepted it or Kafka refused its record.
     *
     * @param replaced the replaced version; null = the application is new
     */
    List<StreamEffect> add(Wish wish, @Nullable AcceptedWish replaced) {
        AppKey key = wish.application();
        List<Long> generations = new ArrayList<>(generations(key));
        List<StreamEffect> effects = new ArrayList<>();
        if (replaced != null) {
            recent.addLast(replaced.version());
            if (recent.size() > RECENT) {
                recent.removeFirst();
            }
            effects.add(new StreamEffect.ArchiveStored(
                    VersionTopicKeys.key(key, assignSlot(generations, replaced.generation())), replaced.kept()));
        }
        effects.add(
                new StreamEffect.Archive(VersionTopicKeys.key(key, assignSlot(generations, wish.generation())), wish));
        Slots slots = new Slots(List.copyOf(generations), Objects.requireNonNullElse(wish.at(), Instant.EPOCH));
        applications.put(key, slots);
        cleared.remove(key);
        effects.add(new StreamEffect.StoreValue(KEY + key, slots));
        return effects;
    }

    /**
     * Returns the slot (reusable record key) for a generation: its existing slot, else a free slot, else the slot of
     * the oldest generation.
     */
    private static int assignSlot(List<Long> generations, long generation) {
        if (!generations.contains(generation)) {
            if (generations.size() < VersionTopicKeys.COUNT) {
                generations.add(generation);
            } else {
                generations.set(generations.indexOf(Collections.min(generations)), generation);
            }
        }
        return generations.indexOf(generation);
    }

    /**
     * Archives an application version again when its record is reprocessed after a restart, because the crash may have
     * lost the archive record. Does nothing if the version has been displaced from the archive.
     */
    List<StreamEffect> rearchive(Wish wish) {
        int slot = generations(wish.application()).indexOf(wish.generation());
        return slot < 0
                ? List.of()
                : List.of(new StreamEffect.Archive(VersionTopicKeys.key(wish.application(), slot), wish));
    }

    /** Returns the generation that was last written under a key of the topic; -1 = a tombstone; empty = the slot is not in use. */
    Optional<Long> generationIn(AppKey application, String key) {
        if (cleared.contains(application)) {
            return Optional.of(-1L);
        }
        List<Long> generations = generations(application);
        return IntStream.range(0, generations.size())
                .filter(slot -> VersionTopicKeys.key(application, slot).equals(key))
                .mapToObj(generations::get)
                .findFirst();
    }

    private List<Long> generations(AppKey application) {
        Slots slots = applications.get(application);
        return slots == null ? List.of() : slots.generations();
    }

    /**
     * Writes tombstones to the topic {@code versions} for applications that were deleted long ago. Their {@link Slots}
     * stay in the state store until the next call, so that the tombstones are written again if a crash loses them.
     */
    List<StreamEffect> expire(Instant now, Predicate<AppKey> deleted) {
        List<StreamEffect> effects = new ArrayList<>();
        for (AppKey key : cleared) {
            applications.remove(key);
            effects.add(new StreamEffect.StoreValue(KEY + key, null));
        }
        cleared.clear();
        applications.forEach((key, slots) -> {
            if (deleted.test(key) && now.isAfter(slots.changed().plus(VersionTopicKeys.KEPT_AFTER_DELETION))) {
                cleared.add(key);
                for (int slot = 0; slot < slots.generations().size(); slot++) {
                    effects.add(new StreamEffect.Archive(VersionTopicKeys.key(key, slot), null));
                }
            }
        });
        return effects;
    }
}
