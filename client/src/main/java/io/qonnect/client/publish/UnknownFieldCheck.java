package io.qonnect.client.publish;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.text.DisplayFormatter;
import io.qonnect.kb.application.ApplicationSpec;
import io.qonnect.kb.application.ApplicationSpecHasher;
import io.qonnect.kb.application.Wish;

/**
 * Keeps an export from dropping fields that only another release knows. Decoding a wish skips such fields, but the
 * hash in the wish was computed with them.
 */
public final class UnknownFieldCheck {
    private UnknownFieldCheck() {}

    /**
     * Returns the spec of a version that is no deletion.
     *
     * @throws RequestFailed Refused if the spec, as this release has read it, is not what was accepted
     */
    public static ApplicationSpec completeSpec(Wish wish) {
        ApplicationSpec spec = wish.wanted().orElseThrow();
        if (!ApplicationSpecHasher.of(spec).equals(wish.hash())) {
            throw RequestFailed.refused(
                    "Generation " + wish.generation() + " of " + DisplayFormatter.app(wish.application())
                            + " has fields that this version of QONNECT does not know, and would lose them."
                            + " Use the version that Streams runs, or publish the application from its file.");
        }
        return spec;
    }
}
