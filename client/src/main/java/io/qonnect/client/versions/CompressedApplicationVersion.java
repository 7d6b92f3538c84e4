package io.qonnect.client.versions;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.record.Json;
import io.qonnect.kb.record.UnreadableRecordException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** A version of an application as compressed JSON. A gateway holds ten per application, and rarely reads them. */
final class CompressedApplicationVersion {
    private final ApplicationVersionMetadata version;
    private final byte[] packed;

    /**
     * Compresses an application version.
     *
     * @param json the application version as valid JSON
     */
    CompressedApplicationVersion(ApplicationVersionMetadata version, byte[] json) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.version = version;
        this.packed = bytes.toByteArray();
    }

    ApplicationVersionMetadata version() {
        return version;
    }

    Wish unpack() {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
            return Json.read(in.readAllBytes(), Wish.class);
        } catch (IOException | UnreadableRecordException e) {
            throw new IllegalStateException("generation " + version.generation() + " cannot be read again", e);
        }
    }
}
