package io.qonnect.cli.console;

import io.qonnect.client.RequestFailed;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Locale;

/**
 * Standard output that ends the command when a write fails. {@code System.out} ignores write errors: an incomplete file
 * would look complete, and {@code --watch} would go on after its reader is gone.
 */
public final class StandardOutput extends OutputStream {
    private final OutputStream out;

    /**
     * Wraps a stream.
     *
     * @param out receives every write at once, without a buffer
     */
    StandardOutput(OutputStream out) {
        this.out = out;
    }

    /** Returns the standard output of this process. */
    public static StandardOutput ofProcess() {
        return new StandardOutput(new FileOutputStream(FileDescriptor.out));
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            throw failed(String.valueOf(e.getMessage()));
        }
    }

    private static RuntimeException failed(String why) {
        // the message is in English, because the launcher sets an English locale
        return why.toLowerCase(Locale.ROOT).contains("pipe")
                ? new OutputClosedException()
                : RequestFailed.unknown("Standard output cannot be written: " + why
                        + ". The output is incomplete, and changes may have been made.");
    }
}
