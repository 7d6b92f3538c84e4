package io.qonnect.testbed.tools;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.zip.CRC32;

/** Computes versions of the testbed's own Go programs from their sources, so that changed programs are built again. */
final class GoSourceHasher {
    private GoSourceHasher() {}

    static String version(String resource) {
        try (InputStream in = Objects.requireNonNull(GoSourceHasher.class.getResourceAsStream(resource), resource)) {
            CRC32 sum = new CRC32();
            sum.update(in.readAllBytes());
            return HexFormat.of().toHexDigits((int) sum.getValue());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
