package io.qonnect.streams.intake;

import io.qonnect.kb.application.Wish;
import io.qonnect.kb.change.CurrentVersion;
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

/**
 * An application's last accepted version, as Intake holds it in memory. The wish itself is compressed, because only a hand-over, a release or a repeated record needs it.
 *
 * @param kept key of the {@link Wish} in the state store
 */
record AcceptedWish(CurrentVersion version, String kept) {
    static AcceptedWish of(Wish wish, String kept) {
        byte[] packed = pack(wish);
        return new AcceptedWish(CurrentVersion.detached(wish, () -> unpack(packed)), kept);
    }

    long generation() {
        return version.generation();
    }

    private static byte[] pack(Wish wish) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(Json.bytes(wish));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static Wish unpack(byte[] packed) {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
            return Json.read(in.readAllBytes(), Wish.class);
        } catch (IOException | UnreadableRecordException e) {
            throw new IllegalStateException("an accepted version cannot be read again", e);
        }
    }
}
