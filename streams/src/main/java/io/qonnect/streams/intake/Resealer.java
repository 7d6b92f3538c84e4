package io.qonnect.streams.intake;

import io.qonnect.admission.seal.ValueCount;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.topic.Topics;
import io.qonnect.streams.core.StreamEffect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores wishes and kept versions again under their generations when sealing begins or is undone. Every start runs a {@link
 * ResealingPass} that looks at what is stored, so a crash at any point only delays the work.
 */
public final class Resealer {
    /** The state store key of the {@link Checkpoint}. */
    static final String KEY = "sealing/checked";

    /**
     * The end of the last complete pass, which saves later ones from reading all of {@code versions}.
     *
     * @param generation the newest generation then. An earlier release may have stored later ones in clear
     */
    record Checkpoint(boolean sealed, long generation) {}

    private final AcceptedWishes accepted;
    private final VersionArchive archive;
    private final SealingSetup.VersionRecords topic;

    private @Nullable Checkpoint checkpoint;
    private @Nullable VersionConverter converter;
    private @Nullable ResealingPass pass;

    Resealer(AcceptedWishes accepted, VersionArchive archive, SealingSetup.VersionRecords topic) {
        this.accepted = accepted;
        this.archive = archive;
        this.topic = topic;
    }

    void restore(Checkpoint stored) {
        checkpoint = stored;
    }

    /** Begins a new pass if the keys or the wanted form have changed. */
    List<StreamEffect> follow(SealingState sealing) {
        VersionConverter wanted = VersionConverter.of(sealing).orElse(null);
        boolean outdated = checkpoint != null && checkpoint.sealed() != sealing.seals();
        if (outdated) {
            checkpoint = null;
        }
        if (wanted != null && !wanted.equals(converter)) {
            converter = wanted;
            pass = new ResealingPass(
                    wanted, accepted, archive, topic, checkpoint == null ? -1 : checkpoint.generation());
        }
        return outdated ? List.of(new StreamEffect.StoreValue(KEY, null)) : List.of();
    }

    /** Converts the current wish of an application at once, since a change is to be compared with it or to replace it. */
    List<StreamEffect> convertNow(AppKey application) {
        return pass == null ? List.of() : pass.convertWish(application);
    }

    /** Returns a version that Intake has derived from a stored one, in the wanted form if it can have it. */
    Wish inWantedForm(Wish wish) {
        return converter == null || !converter.mustConvert(ValueCount.of(wish))
                ? wish
                : converter.convert(wish).value().orElse(wish);
    }

    /** Whether current wishes wait for their conversion. */
    public boolean hasWishesLeft() {
        return pass != null && pass.hasWishesLeft();
    }

    public boolean hasWork(Instant now) {
        return pass != null && !pass.isPaused(now);
    }

    /** Does the next small part of the work, if there is any. */
    public List<StreamEffect> step(Instant now) {
        ResealingPass running = pass;
        if (running == null || running.isPaused(now)) {
            return List.of();
        }
        if (!running.isOver()) {
            return running.step(now);
        }
        pass = null;
        return running.warning().map(List::of).orElseGet(() -> complete(running.hasConverted()));
    }

    private List<StreamEffect> complete(boolean converted) {
        Checkpoint before = checkpoint;
        checkpoint = new Checkpoint(Objects.requireNonNull(converter).seals(), accepted.newest());
        List<StreamEffect> effects = new ArrayList<>(List.of(new StreamEffect.StoreValue(KEY, checkpoint)));
        if (before == null || converted) {
            String exposed = converted
                    ? " Values that were stored in clear remain in " + Topics.SPECS + " and in backups, so change them."
                    : "";
            effects.add(StreamEffect.EmitEvent.of(
                    Severity.Normal,
                    EventReasons.RESEALING_COMPLETED,
                    null,
                    null,
                    "All applications and their kept versions are stored "
                            + (checkpoint.sealed() ? "sealed." + exposed : "in clear.")));
        }
        return effects;
    }
}
