package io.qonnect.client.keys;

import io.qonnect.kb.seal.Keyring;
import java.util.Optional;

/** A place that holds the private keys of a federation. All methods throw {@link RequestFailed}, and quote no content. */
public interface KeyringStore {
    /** Returns the place as messages name it, such as {@code the file keys.json}. */
    String name();

    /** Returns the keys; empty = the place does not exist. A place with any other content is an error. */
    Optional<Keyring> read();

    /**
     * Stores keys, unless somebody else has written since they were read.
     *
     * @param expected the result of {@link #read}
     * @return false if the place has other keys than expected; nothing was written then
     */
    boolean replace(Optional<Keyring> expected, Keyring next);

    /** Whether two results of {@link #read} have the same keys. */
    static boolean areSame(Optional<Keyring> one, Optional<Keyring> other) {
        return one.map(Keyring::keyIds).equals(other.map(Keyring::keyIds));
    }
}
