package io.qonnect.streams.intake;

import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.event.Event.Severity;
import io.qonnect.kb.event.EventReasons;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.record.AuthorNameSanitizer;
import io.qonnect.streams.core.StreamEffect;
import java.util.ArrayList;
import java.util.List;

/** Writes accepted versions to {@code applications}, {@code versions} and the state store. */
final class WishWriter {
    private final AcceptedWishes accepted;
    private final VersionArchive versions;
    private final Resealer resealer;

    WishWriter(AcceptedWishes accepted, VersionArchive versions, Resealer resealer) {
        this.accepted = accepted;
        this.versions = versions;
        this.resealer = resealer;
    }

    /**
     * Writes the versions that a record has created again, since the crash after which it is read again may have lost
     * them. They are taken as stored: this release might derive something else from the record.
     */
    List<StreamEffect> repeat(String namespace, long offset) {
        List<StreamEffect> effects = new ArrayList<>();
        for (CurrentVersion version : accepted.namespace(namespace).versions()) {
            if (version.generation() == offset) {
                Wish wish = version.wish().get();
                effects.add(new StreamEffect.Publish(version.key().toString(), wish));
                effects.addAll(versions.rearchive(wish));
            }
        }
        return effects;
    }

    /**
     * Makes a version the current one.
     *
     * @param changed the application that the record is for; any other one has handed objects over to it
     */
    List<StreamEffect> store(Wish admitted, AppKey changed) {
        Wish wish = resealer.inWantedForm(admitted);
        AppKey key = wish.application();
        // the replaced version is archived again, and must not undo the conversion of its slot
        List<StreamEffect> effects = new ArrayList<>(resealer.convertNow(key));
        AcceptedWish before = accepted.get(key).orElse(null);
        String kept = IntakeCore.WISH + key + "/" + wish.generation();
        accepted.put(wish, kept);
        effects.add(new StreamEffect.Publish(key.toString(), wish));
        effects.addAll(versions.add(wish, before));
        effects.add(new StreamEffect.StoreValue(kept, wish));
        if (before != null) {
            effects.add(new StreamEffect.StoreValue(before.kept(), null));
        }
        String message =
                describe(wish) + (key.equals(changed) ? "" : " It has handed objects over to " + changed + ".");
        effects.add(new StreamEffect.EmitEvent(
                Severity.Normal, EventReasons.SPEC_ACCEPTED, key.toString(), null, message, wish.author(), null));
        return effects;
    }

    private static String describe(Wish wish) {
        ApplicationSpec spec = wish.spec();
        String what = spec == null
                ? "to be deleted" + (wish.orphan() ? ", with its objects left running" : "")
                : spec.components().size() + (spec.components().size() == 1 ? " component" : " components");
        return wish.application() + " is accepted as generation " + wish.generation() + ": " + what
                + (wish.author() == null ? "" : "," + AuthorNameSanitizer.by(wish.author())) + ".";
    }
}
