package io.qonnect.agent.data;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Says that a claim is only a copy of data that a snapshot has. A move overwrites or deletes no other claim with
 * files, and no pod gets a permit while a claim has a mark.
 *
 * @param checksum of the files when the claim was saved; null = the claim is being filled from a snapshot
 */
public record ClaimMark(@Nullable String checksum) {
    public static final ClaimMark RESTORING = new ClaimMark(null);

    /** The checksum of a claim without files. */
    public static final String EMPTY = "e3b0c44298fc1c14";

    private static final String COPIED = "Copied:";

    /** Reads the value of a claim's annotation; empty = it is no mark. */
    public static Optional<ClaimMark> parse(String text) {
        return text.startsWith(COPIED)
                ? Optional.of(new ClaimMark(text.substring(COPIED.length())))
                : Optional.of(RESTORING).filter(mark -> mark.text().equals(text));
    }

    public String text() {
        return checksum == null ? "Restoring" : COPIED + checksum;
    }
}
