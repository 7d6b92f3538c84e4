package io.qonnect.client.versions;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.change.CompressedWish;

/** A version of an application as compressed JSON. A gateway holds ten per application, and rarely reads them. */
final class CompressedApplicationVersion {
    private final ApplicationVersionMetadata version;
    private final CompressedWish packed;

    /**
     * Compresses an application version.
     *
     * @param json the application version as valid JSON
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
