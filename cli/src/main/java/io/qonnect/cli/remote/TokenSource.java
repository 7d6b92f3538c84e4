package io.qonnect.cli.remote;

import org.jspecify.annotations.Nullable;

/** Where the token for a gateway comes from. */
interface TokenSource {
    /** Returns the token; null = there is none. */
    @Nullable
    String token();

    /** Gets a new token after the gateway has refused the present one, and returns whether there is one. */
    boolean renew();

    /** Returns a sentence that tells the user how to get a valid token. */
    String remedy();
}
