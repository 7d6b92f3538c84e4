package io.qonnect.kb.application;

import io.qonnect.kb.name.AppKey;

/**
 * An application that has passed validation: a set of components, each of which is placed in a cluster.
 *
 * @param key its namespace and name
 * @param spec its specification, with defaults filled in
 */
public record Application(AppKey key, ApplicationSpec spec) {
    /**
     * Returns this application as a {@link Wish}, the record of an accepted version. The generation is the offset of
     * the application's record in the topic {@code specs}.
     */
    public Wish wish(long generation) {
        return Wish.builder(key, generation, ApplicationSpecHasher.of(spec))
                .spec(spec)
                .build();
    }
}
