package io.qonnect.gateway.access;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a request.
 *
 * @param name recorded as the author of the user's changes
 * @param expires when the user's credential ends, and with it the user's event streams; null = not known
 * @param whyNoRights what the login knows of a user without rights; null = the user has rights, or there is nothing to say
 */
public record User(
        String name,
        Rights rights,
        @Nullable Instant expires,
        @Nullable String whyNoRights) {}
