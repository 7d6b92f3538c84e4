package io.qonnect.streams.intake;

import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealingStatus;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.core.StreamEffect;
import io.qonnect.streams.intake.SealingSettings.Mode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the settings, the key file and the last announcement whether Intake seals and with which keys, and keeps
 * the topic {@code keys} up to date. A key file that shares no key with the announced one is not used: it would replace
 * the only hint at the keys that stored values need.
 */
final class SealingState {
    /** The state store key of the last announcement. */
    static final String KEY = "sealing/status";

    private static final Duration READ_AGAIN_AFTER = Duration.ofSeconds(30);

    private final SealingSettings settings;
    private final SealingSetup.Announcements topic;

    private @Nullable SealingStatus announced;
    private boolean knowsAnnouncement;
    private Instant nextRead = Instant.MIN;
    private @Nullable Keyring keys;
    private @Nullable String problem;

    SealingState(SealingSetup setup) {
        this.settings = setup.settings();
        this.topic = setup.announcements();
        this.knowsAnnouncement = settings.mode() == Mode.Off;
    }

    void restore(SealingStatus status) {
        announced = status;
        knowsAnnouncement = true;
    }

    /** Whether values are stored sealed. */
    boolean seals() {
        return settings.mode() == Mode.On || (settings.mode() == Mode.Off && announced != null && !announced.undone());
    }

    /** Whether the federation seals, or has ever done so. */
    boolean isInUse() {
        return settings.mode() != Mode.Off || announced != null;
    }

    boolean refusesClear() {
        return settings.refusesClear();
    }

    /** Returns the keys of this federation, as the same object for as long as they are unchanged. */
    Optional<Keyring> keys() {
        return Optional.ofNullable(keys);
    }

    /**
     * Takes what the key file holds now, and announces what has changed.
     *
     * @param unusable why the file is unusable now, as a sentence
     */
    List<StreamEffect> update(Optional<Keyring> file, Optional<String> unusable, Instant now) {
        if (!isInUse() || now.isBefore(nextRead)) {
            return List.of();
        }
        if (!knowsAnnouncement) {
            try {
                announced = topic.newest().orElse(null);
                knowsAnnouncement = true;
            } catch (SealingSetup.Announcements.Unreadable e) {
                nextRead = now.plus(READ_AGAIN_AFTER);
                return report(Topics.KEYS + " cannot be read, so the keys cannot be checked: " + e.getMessage() + ".");
            }
            // the store must hold what was read, even if it stays as it is
            return Stream.concat(update(file, unusable, now).stream(), store().stream())
                    .toList();
        }
        file.filter(this::belongsHere).ifPresent(own -> keys = own);
        SealingStatus before = announced;
        List<StreamEffect> effects = new ArrayList<>(report(findProblem(file, unusable)));
        announced = status();
        if (announced != null && !announced.equals(before)) {
            effects.addAll(store());
            effects.addAll(announce());
            if (problem == null) {
                effects.add(event(Severity.Normal, EventReasons.SEALING_CHANGED, describe(announced)));
            }
        }
        return effects;
    }

    /** Writes the announcement to the topic {@code keys}. Repeating this makes up for a lost write. */
    List<StreamEffect> announce() {
        return announced == null ? List.of() : List.of(new StreamEffect.AnnounceSealing(announced));
    }

    private List<StreamEffect> store() {
        return announced == null ? List.of() : List.of(new StreamEffect.StoreValue(KEY, announced));
    }

    /** Whether a keyring may be used. Sealing that was undone may begin again with other keys, which helps after their loss. */
    private boolean belongsHere(Keyring file) {
        return announced == null
                || !Collections.disjoint(announced.keyIds(), file.keyIds())
                || (announced.undone() && settings.mode() == Mode.On);
    }

    private @Nullable SealingStatus status() {
        if (keys != null) {
            return new SealingStatus(keys.newest(), keys.keyIds(), refusesClear(), !seals(), problem);
        }
        if (announced == null) {
            return null;
        }
        // without keys, sealing can end but not begin
        boolean undone = announced.undone() || !seals();
        return new SealingStatus(announced.publicKey(), announced.keyIds(), refusesClear() && !undone, undone, problem);
    }

    private @Nullable String findProblem(Optional<Keyring> file, Optional<String> unusable) {
        List<String> sentences = new ArrayList<>();
        if (settings.mode() == Mode.Off) {
            if (!seals()) {
                return null;
            }
            sentences.add("QONNECT_SEALING is false, but the federation goes on sealing: set it to true, or to undo.");
        }
        unusable.ifPresent(sentences::add);
        if (file.isEmpty() && unusable.isEmpty()) {
            sentences.add("Streams has no key file.");
        }
        if (announced != null && file.isPresent() && !belongsHere(file.get())) {
            sentences.add("The key file has none of the keys of this federation, whose newest is "
                    + announced.publicKey().id() + ".");
        }
        if (keys == null) {
            sentences.add(
                    seals()
                            ? "Applications with Secrets are refused until Streams has the keys."
                            : "Sealed values stay sealed until Streams has the keys.");
        }
        return sentences.isEmpty() ? null : String.join(" ", sentences);
    }

    private List<StreamEffect> report(@Nullable String found) {
        boolean isNew = !Objects.equals(found, problem);
        problem = found;
        return isNew && found != null
                ? List.of(event(Severity.Warning, EventReasons.SEALING_TROUBLE, found))
                : List.of();
    }

    private static String describe(SealingStatus status) {
        return status.undone()
                ? "Sealing is turned off: values of Secrets are stored in clear."
                : "Values of Secrets are sealed for the key "
                        + status.publicKey().id() + (status.refusesClear() ? ", and clear ones are refused." : ".");
    }

    private static StreamEffect event(Severity severity, String reason, String message) {
        return StreamEffect.EmitEvent.of(severity, reason, null, null, message);
    }
}
