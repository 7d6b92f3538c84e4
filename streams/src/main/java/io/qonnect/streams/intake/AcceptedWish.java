package io.qonnect.streams.intake;

import io.qonnect.admission.change.CompressedWish;
import io.qonnect.admission.change.CurrentVersion;
import io.qonnect.admission.seal.ValueCount;
import io.qonnect.kb.application.Wish;
import io.qonnect.kb.record.Json;

/**
 * An application's last accepted version, as Intake holds it in memory. The wish itself is compressed, because only a
 * hand-over, a release or a repeated record needs it.
 *
 * @param kept key of the {@link Wish} in the state store
 */
record AcceptedWish(CurrentVersion version, String kept, ValueCount values) {
    static AcceptedWish of(Wish wish, String kept) {

        return new AcceptedWish(
                CurrentVersion.detached(wish, new CompressedWish(Json.bytes(wish))::unpack), kept, ValueCount.of(wish));
    }

    long generation() {
        return version.generation();
    }
}
