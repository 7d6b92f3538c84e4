package io.qonnect.kb.record;

import io.qonnect.kb.builder.RecordStyle;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.immutables.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Kafka record headers that say who makes a change, and under which conditions it may be accepted. These are
 * CloudEvents extension headers rather than fields, because a tombstone has no value and earlier releases ignore
 * unknown headers.
 *
 * @param author who makes the change, as {@link AuthorNameSanitizer#of} returns it; null = unknown
 * @param expected the wish that a record of the topic {@code specs} replaces; null = whichever is current
 * @param owner the only writer of the application from now on, such as a cluster that holds it as a Kubernetes
 *     resource; null = anybody may write it
 * @param takeOver whether the record may replace a version that has another owner
 * @param offers what the owner knows about the application's neighbours
 * @param restoredTo for a version from a backup, the clusters to which its tenant had confined it, where empty = all;
 *     null = the version is not from a backup
 * @param needConsent for a version from a backup, the hosts that it could call only with their owner's consent
 * @param rollback whether the record goes back to an earlier version
 * @param atOnce whether the version skips its waves
 */
@Value.Builder
@RecordStyle
public record ChangeHeaders(
        @Nullable String author,
        @Nullable ExpectedGeneration expected,
        @Nullable String owner,
        boolean takeOver,
        Offers offers,
        @Nullable List<String> restoredTo,
        List<String> needConsent,
        boolean rollback,
        boolean atOnce)
        implements WithChangeHeaders {
    /**
     * The applications of the same owner and namespace from which a version may take objects without {@code adopt}.
     *
     * @param givers the names of all these applications
     * @param leaving those of the givers that the owner deletes next, and whose remains need no quota therefore
     */
    public record Offers(List<String> givers, List<String> leaving) {
        public static final Offers NONE = new Offers(List.of(), List.of());

        public Offers {
            givers = List.copyOf(givers);
            leaving = List.copyOf(leaving);
        }
    }

    public static final String AUTHOR = "ce_author";
    public static final String EXPECTED_GENERATION = "ce_expectedgeneration";
    public static final String OWNER = "ce_owner";
    public static final String TAKE_OVER = "ce_takeover";
    public static final String GIVERS = "ce_givers";
    public static final String LEAVING = "ce_leaving";
    public static final String RESTORED_TO = "ce_restoredto";
    public static final String NEED_CONSENT = "ce_needconsent";
    public static final String ROLLBACK = "ce_rollback";
    public static final String AT_ONCE = "ce_atonce";
    public static final ChangeHeaders NONE = ChangeHeaders.builder().build();

    public ChangeHeaders {
        author = AuthorNameSanitizer.of(author);
        owner = AuthorNameSanitizer.of(owner);
        needConsent = List.copyOf(needConsent);
    }

    /** Returns a builder in which no header is set. */
    public static ChangeHeadersBuilder builder() {
        return new ChangeHeadersBuilder()
                .takeOver(false)
                .rollback(false)
                .atOnce(false)
                .offers(Offers.NONE)
                .needConsent(List.of());
    }

    /** Returns headers that name the author of a change and expect no particular version of the application. */
    public static ChangeHeaders by(@Nullable String author) {
        return ChangeHeaders.builder().author(author).build();
    }

    /**
     * Returns a copy that lets the change succeed only if the application is at the given version, like HTTP's
     * {@code If-Match}; null = at any version.
     */
    public ChangeHeaders expecting(@Nullable ExpectedGeneration generation) {
        return withExpected(generation);
    }

    public ChangeHeaders ownedBy(@Nullable String writer) {
        return withOwner(writer);
    }

    public ChangeHeaders takingOver(boolean wanted) {
        return withTakeOver(wanted);
    }

    /**
     * Returns a copy that marks a version as restored from a backup, and confines it to these clusters; empty = to none
     * in particular.
     */
    public ChangeHeaders restoringTo(List<String> clusters) {
        return withRestoredTo(List.copyOf(clusters));
    }

    /** Returns the headers that are set, by name. */
    public Map<String, String> byName() {
        Map<String, String> headers = new LinkedHashMap<>();
        if (author != null) {
            headers.put(AUTHOR, author);
        }
        if (expected != null) {
            headers.put(EXPECTED_GENERATION, expected.text());
        }
        if (owner != null) {
            headers.put(OWNER, owner);
        }
        if (takeOver) {
            headers.put(TAKE_OVER, "true");
        }
        if (!offers.givers().isEmpty()) {
            headers.put(GIVERS, String.join(",", offers.givers()));
            headers.put(LEAVING, String.join(",", offers.leaving()));
        }
        if (restoredTo != null) {
            headers.put(RESTORED_TO, String.join(",", restoredTo));
        }
        if (!needConsent.isEmpty()) {
            headers.put(NEED_CONSENT, String.join(",", needConsent));
        }
        if (rollback) {
            headers.put(ROLLBACK, "true");
        }
        if (atOnce) {
            headers.put(AT_ONCE, "true");
        }
        return headers;
    }
}
