package io.qonnect.client.store.versions;

import io.qonnect.admission.change.CompressedWish;
import io.qonnect.kb.application.Wish;

/** A version of an application as compressed JSON. A gateway holds ten per application, and rarely reads them. */
final class CompressedApplicationVersion {
    private final ApplicationVersionMetadata version;
    private final CompressedWish packed;

    /**
     * Compresses a wish.
     *
     * @param json the wish as valid JSON
     */
    CompressedApplicationVersion(ApplicationVersionMetadata version, byte[] json) {

        this.version = version;
        this.packed = new CompressedWish(json);
    }

    ApplicationVersionMetadata version() {
        return version;
    }

    Wish unpack() {
        return packed.unpack();
    }
}
