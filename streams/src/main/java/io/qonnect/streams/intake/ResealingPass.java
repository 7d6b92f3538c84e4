package io.qonnect.streams.intake;

import io.qonnect.admission.change.CompressedWish;
import io.qonnect.admission.seal.ValueCount;
import io.qonnect.admission.tenant.KeptVersions;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.problem.ReadResult;
import io.qonnect.kb.record.Json;
import io.qonnect.streams.core.StreamEffect;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One pass that converts all current wishes and then all kept versions, in steps that leave time for new records. Writes
 * to {@code versions} may be lost, so the pass ends only when it has read them back.
 */
final class ResealingPass {
    /** About how many values one step seals or opens. */
    private static final int VALUES_PER_STEP = 100;

    /** The cost of one record to its readers, counted in values. */
    private static final int COST_OF_RECORD = 5;

    private static final int APPLICATIONS_PER_READ = 10;
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    /** The time after which a write to {@code versions} has arrived or is lost. */
    private static final Duration WRITE_SETTLED = Duration.ofMinutes(1);

    private static final int MAX_REPORTED = 5;

    private record KeptVersion(String slot, CompressedWish wish) {}

    /** The generation that a slot should hold but does not, and since when that is known. */
    private record Overdue(long generation, Instant since) {}

    private final VersionConverter converter;
    private final AcceptedWishes accepted;
    private final VersionArchive archive;
    private final SealingSetup.VersionRecords topic;

    private final NavigableSet<AppKey> wishes = new TreeSet<>();
    private final NavigableSet<AppKey> unread = new TreeSet<>();
    private final Deque<KeptVersion> versions = new ArrayDeque<>();
    private final Set<AppKey> toReadBack = new HashSet<>();
    private final Map<String, Overdue> overdue = new HashMap<>();
    private final Map<String, String> failures = new TreeMap<>();

    private Duration pause = FIRST_PAUSE;
    private Instant pausedUntil = Instant.MIN;
    private boolean converted;

    /** Creates a pass that skips the kept versions of applications that have not changed since a generation. */
    ResealingPass(
            VersionConverter converter,
            AcceptedWishes accepted,
            VersionArchive archive,
            SealingSetup.VersionRecords topic,
            long checkedGeneration) {
        this.converter = converter;
        this.accepted = accepted;
        this.archive = archive;
        this.topic = topic;
        for (AcceptedWish wish : accepted.all()) {
            if (converter.mustConvert(wish.values())) {
                wishes.add(wish.version().key());
            }
            if (converter.mustConvert(wish.values()) || wish.generation() > checkedGeneration) {
                unread.add(wish.version().key());
            }
        }
    }

    boolean hasWishesLeft() {
        return !wishes.isEmpty();
    }

    boolean isPaused(Instant now) {
        return now.isBefore(pausedUntil);
    }

    boolean isOver() {
        return wishes.isEmpty() && versions.isEmpty() && unread.isEmpty() && toReadBack.isEmpty();
    }

    boolean hasConverted() {
        return converted;
    }

    /** Returns the warning that names the versions that could not be converted; empty = there are none. */
    Optional<StreamEffect> warning() {
        if (failures.isEmpty()) {
            return Optional.empty();
        }
        String message = (failures.size() == 1 ? "1 version stays " : failures.size() + " versions stay ")
                + (converter.seals() ? "in clear. " : "sealed. ")
                + failures.entrySet().stream()
                        .limit(MAX_REPORTED)
                        .map(failure -> failure.getKey() + ": " + failure.getValue())
                        .collect(Collectors.joining(" "));
        return Optional.of(
                StreamEffect.EmitEvent.of(Severity.Warning, EventReasons.RESEALING_INCOMPLETE, null, null, message));
    }

    List<StreamEffect> step(Instant now) {
        List<StreamEffect> effects = new ArrayList<>();
        if (!wishes.isEmpty()) {
            for (int cost = 0; cost < VALUES_PER_STEP && !wishes.isEmpty(); ) {
                AppKey key = Objects.requireNonNull(wishes.pollFirst());
                cost += COST_OF_RECORD
                        + accepted.get(key).map(wish -> wish.values().all()).orElse(0);
                effects.addAll(convertWish(key));
            }
        } else if (!versions.isEmpty()) {
            for (int cost = 0; cost < VALUES_PER_STEP && !versions.isEmpty(); ) {
                KeptVersion kept = versions.remove();
                Wish wish = kept.wish().unpack();
                cost += COST_OF_RECORD + ValueCount.of(wish).all();
                convertVersion(kept.slot(), wish, now).ifPresent(effects::add);
            }
        } else if (!unread.isEmpty()) {
            read(now);
        } else {
            unread.addAll(toReadBack);
            toReadBack.clear();
            pause(now);
        }
        return effects;
    }

    /** Converts the current wish of an application, unless it has the right form. */
    List<StreamEffect> convertWish(AppKey key) {
        AcceptedWish current = accepted.get(key)
                .filter(wish -> converter.mustConvert(wish.values()))
                .orElse(null);
        Wish wish =
                current == null ? null : convert(current.version().wish().get()).orElse(null);
        if (current == null || wish == null) {
            return List.of();
        }
        accepted.put(wish, current.kept());
        List<StreamEffect> effects = new ArrayList<>();
        effects.add(new StreamEffect.Publish(key.toString(), wish));
        effects.addAll(archive.rearchive(wish));
        effects.add(new StreamEffect.StoreValue(current.kept(), wish));
        return effects;
    }

    private void read(Instant now) {
        List<AppKey> batch = unread.stream().limit(APPLICATIONS_PER_READ).toList();
        try {
            topic.read(batch, (slot, wish) -> {
                if (converter.mustConvert(ValueCount.of(wish))) {
                    versions.add(new KeptVersion(slot, new CompressedWish(Json.bytes(wish))));
                }
            });
            batch.forEach(unread::remove);
        } catch (KeptVersions.Unreadable logged) {
            // the batch stays unread
            versions.clear();
            pause(now);
        }
    }

    private Optional<StreamEffect> convertVersion(String slot, Wish wish, Instant now) {
        if (isBeingReplaced(slot, wish, now)) {
            toReadBack.add(wish.application());
            return Optional.empty();
        }
        Optional<Wish> result = convert(wish);
        result.ifPresent(any -> toReadBack.add(wish.application()));
        return result.map(version -> new StreamEffect.Archive(slot, version));
    }

    /** Whether a newer version or a tombstone may be on its way to a slot. Converting the one that was read would then overwrite it. */
    private boolean isBeingReplaced(String slot, Wish wish, Instant now) {
        long expected = archive.generationIn(wish.application(), slot).orElse(wish.generation());
        if (expected == wish.generation()) {
            return false;
        }
        Overdue known = overdue.merge(
                slot, new Overdue(expected, now), (old, next) -> old.generation() == expected ? old : next);
        return now.isBefore(known.since().plus(WRITE_SETTLED));
    }

    private Optional<Wish> convert(Wish wish) {
        ReadResult<Wish> result = converter.convert(wish);
        if (result.isOk()) {
            converted = true;
        } else {
            failures.put(
                    "Generation " + wish.generation() + " of " + wish.application(),
                    result.sentences().get(0));
        }
        return result.value();
    }

    /** Waits longer each time, so that a topic that cannot be read or written causes little work. */
    private void pause(Instant now) {
        pausedUntil = now.plus(pause);
        pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
    }
}
