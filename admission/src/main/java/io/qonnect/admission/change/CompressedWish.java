package io.qonnect.admission.change;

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

/** A {@link Wish} as compressed JSON, for a process that holds many and rarely reads them. */
public final class CompressedWish {
    private final byte[] packed;

    /** Compresses a wish, which must be valid JSON. */
    public CompressedWish(byte[] json) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.packed = bytes.toByteArray();
    }

    public Wish unpack() {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
            return Json.read(in.readAllBytes(), Wish.class);
        } catch (IOException | UnreadableRecordException e) {
            throw new IllegalStateException("a compressed wish cannot be read again", e);
        }
    }
}
