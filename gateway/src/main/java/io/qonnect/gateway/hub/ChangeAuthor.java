package io.qonnect.gateway.hub;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.record.AuthorNameSanitizer;
import java.util.Optional;

/**
 * Names the author of the versions that a hub publishes, such as {@code ann via hub/main}.
 *
 * <p>The API server tells only its webhooks who a user is. {@link AuthorWebhookHandler} therefore notes the user in an annotation, and
 * the chart's admission policy refuses a note that names somebody else. Without a note the author is the field manager.
 * A client chooses that name freely, so the author then starts with "manager".
 *
 * @param owner the hub's name as an owner, such as {@code hub/main}
 * @param namesUsers whether the admission policy is installed, without which anybody could write a note
 */
public record ChangeAuthor(String owner, boolean namesUsers) {
    /** The annotation with a resource's generation and the user who made it, such as {@code 3:ann}. */
    public static final String NOTE = "qonnect.io/changed-by";

    static String note(long generation, String user) {
        return generation + ":" + user;
    }

    /** Returns the author of a resource's present spec. */
    String of(HubResource resource) {
        return user(resource)
                .or(() -> Optional.ofNullable(resource.specManager()).map(manager -> "manager " + manager))
                .map(AuthorNameSanitizer::of)
                .map(this::viaHub)
                .orElse(owner);
    }

    /** Whether this hub has written a version, for a user or by itself. */
    boolean wrote(Wish version) {
        String author = version.author();
        return author != null && (author.equals(owner) || author.endsWith(suffix()));
    }

    private Optional<String> user(HubResource resource) {
        // The policy lets a restore through with whatever note the backup has.
        if (!namesUsers || resource.isAsRestored()) {
            return Optional.empty();
        }
        String prefix = note(resource.generation(), "");
        return Optional.ofNullable(resource.annotations().get(NOTE))
                .filter(note -> note.startsWith(prefix))
                .map(note -> note.substring(prefix.length()));
    }

    /** Appends the hub's name. A long name is cut first, because {@link #wrote} needs the end. */
    private String viaHub(String name) {
        int room = AuthorNameSanitizer.MAX_LENGTH - suffix().length();
        return (name.codePointCount(0, name.length()) <= room
                        ? name
                        : name.substring(0, name.offsetByCodePoints(0, room - 3)) + "...")
                + suffix();
    }

    private String suffix() {
        return " via " + owner;
    }
}
