package io.qonnect.streams.intake;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.name.AppKey;
import io.qonnect.kb.seal.SealingStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The settings of sealing, with the topics that Intake reads for it. */
public record SealingSetup(SealingSettings settings, Announcements announcements, VersionRecords versions) {
    public static final SealingSetup OFF =
            new SealingSetup(SealingSettings.OFF, Optional::empty, (applications, reader) -> {});

    /** The topic {@code keys}. */
    @FunctionalInterface
    public interface Announcements {
        /** Returns the newest record; empty = the topic has none, or does not exist. */
        Optional<SealingStatus> newest() throws Unreadable;

        /** A failure to read the topic, which may pass. */
        final class Unreadable extends Exception {
            private static final long serialVersionUID = 1L;

            public Unreadable(Throwable cause) {
                super(cause.getClass().getSimpleName(), cause);
            }
        }
    }

    /** The topic {@code versions}. */
    @FunctionalInterface
    public interface VersionRecords {
        /**
         * Passes the newest record of each slot of some applications to a reader, with the key of the record.
         *
         * @throws KeptVersions.Unreadable when the topic cannot be read now
         */
        void read(List<AppKey> applications, BiConsumer<String, Wish> reader);
    }
}
