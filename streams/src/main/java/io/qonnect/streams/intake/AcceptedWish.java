package io.qonnect.streams.intake;

import io.qonnect.kb.application.WishHash;

/**
 * What Intake holds of the wish in force.
 *
 * @param generation its offset in the inbox
 * @param hash its hash
 * @param kept its state key
 */
record AcceptedWish(long generation, String hash, String kept) {
    boolean deleted() {
        return hash.equals(WishHash.DELETED);
    }
}
