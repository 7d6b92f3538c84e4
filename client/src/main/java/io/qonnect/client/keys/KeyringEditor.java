package io.qonnect.client.keys;

import io.qonnect.client.RequestFailed;
import io.qonnect.client.SuggestedCommandFormatter;
import io.qonnect.kb.seal.Keyring;
import io.qonnect.kb.seal.SealingStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The changes that can be made to a {@link KeyringStore}. None of them removes a key, and concurrent ones lose none. */
public record KeyringEditor(KeyringStore store) {
    private static final int ATTEMPTS = 5;

    /**
     * The result of a change.
     *
     * @param added the ids of the keys that the store did not have before
     */
    public record Result(Keyring keys, List<String> added) {}

    /**
     * Makes the first key, unless the store has keys. A federation that seals gets no new key until sealing is undone.
     *
     * @param announced reads what the federation announces; it is called only if the store has no keys
     */
    public Result create(Supplier<Optional<SealingStatus>> announced) {
        return edit(present -> present.orElseGet(() -> {
            announced.get().filter(status -> !status.undone()).ifPresent(status -> {
                throw RequestFailed.refused("The federation seals for the key "
                        + status.publicKey().id() + ", and " + store.name()
                        + " does not exist. A new key would open none of its values, so none was made. Bring the keys back with `"
                        + SuggestedCommandFormatter.PROGRAM
                        + " keys import`; if they are lost, see docs/reference/credentials.md#missing-keys.");
            });
            return Keyring.generate();
        }));
    }

    /** Adds a key, which seals from then on. */
    public Result rotate() {
        return edit(present -> present.orElseThrow(this::absent).rotated());
    }

    /** Adds the keys that the store lacks, and creates the store if need be. */
    public Result merge(Keyring other) {
        return edit(present -> present.map(keys -> keys.mergedWith(other)).orElse(other));
    }

    /** Makes the store a copy of a keyring. Fails if the store has a key that the keyring lacks. */
    public Result copy(Keyring original) {
        return edit(present -> {
            if (present.isPresent()
                    && !original.keyIds().containsAll(present.get().keyIds())) {
                throw RequestFailed.refused(
                        "There are other keys in " + store.name() + ", which would be lost. Name another file.");
            }
            return original;
        });
    }

    /** Returns the keys of the store, which must exist. */
    public Keyring keys() {
        return store.read().orElseThrow(this::absent);
    }

    private RequestFailed absent() {
        return RequestFailed.refused("There are no keys: " + store.name() + " does not exist.");
    }

    private Result edit(Function<Optional<Keyring>, Keyring> change) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<Keyring> present = store.read();
            Keyring next = change.apply(present);
            List<String> added = new ArrayList<>(next.keyIds());
            present.ifPresent(keys -> added.removeAll(keys.keyIds()));
            if (added.isEmpty()) {
                return new Result(present.orElseThrow(), added);
            }
            if (next.toJson().length() > Keyring.MAX_LENGTH) {
                throw RequestFailed.refused("The keys in " + store.name()
                        + " would take more than 256 KiB, which leads and Streams do not read. Nothing was changed.");
            }
            if (store.replace(present, next)) {
                return new Result(next, added);
            }
        }
        throw RequestFailed.notAccepted(
                "Somebody else keeps changing " + store.name() + ". Nothing was changed; try again.");
    }
}
