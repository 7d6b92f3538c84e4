package io.qonnect.gateway.hub;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers the mutating webhook that keeps the annotation {@link ChangeAuthor#NOTE}. The reply never refuses a change. */
public final class AuthorWebhookHandler {
    private static final String ANNOTATIONS = "/metadata/annotations";
    private static final String NOTE_PATH = ANNOTATIONS + "/" + ChangeAuthor.NOTE.replace("/", "~1");

    private AuthorWebhookHandler() {}

    /** Returns the reply to an AdmissionReview of {@code admission.k8s.io/v1}. */
    public static byte[] answer(byte[] body) throws IOException {
        AdmissionReview review = AdmissionReview.parse(body);
        return Optional.ofNullable(review.resource())
                .flatMap(changed -> patch(changed, note(changed, review.old(), review.user())))
                .map(review::reply)
                .orElseGet(() -> review.reply(AdmissionReview.Verdict.ALLOWED));
    }

    /** Returns the JSON Patch operation that gives the resource its note; empty = the resource has it. */
    private static Optional<Map<String, Object>> patch(HubResource changed, @Nullable String note) {
        if (Objects.equals(note, changed.annotations().get(ChangeAuthor.NOTE))) {
            return Optional.empty();
        }
        if (note == null) {
            return Optional.of(Map.of("op", "remove", "path", NOTE_PATH));
        }
        return Optional.of(
                changed.annotated()
                        ? Map.of("op", "add", "path", NOTE_PATH, "value", note)
                        : Map.of("op", "add", "path", ANNOTATIONS, "value", Map.of(ChangeAuthor.NOTE, note)));
    }

    /**
     * Returns the note that the resource must have; null = none. The note changes only with the spec, so a tool that
     * applies the same resource again sees no difference. The API server raises the generation after its mutating webhooks.
     */
    private static @Nullable String note(HubResource changed, @Nullable HubResource old, String user) {
        if (old == null) {
            return ChangeAuthor.note(1, user);
        }
        if (!old.spec().equals(changed.spec())) {
            return ChangeAuthor.note(old.generation() + 1, user);
        }
        // The note of a restored resource is unchecked, and would count once the label of the restore is gone.
        return old.isAsRestored() && !changed.restored()
                ? null
                : old.annotations().get(ChangeAuthor.NOTE);
    }
}
