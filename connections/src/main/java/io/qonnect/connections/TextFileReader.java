package io.qonnect.connections;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Reads settings and credentials files that may begin with a UTF-8 or UTF-16 byte order mark, as files saved by Notepad
 * and PowerShell do.
 */
public final class TextFileReader {
    private static final List<Charset> MARKED =
            List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);

    private TextFileReader() {}

    /**
     * Returns the text without a byte order mark.
     *
     * @param usual the encoding of a file that has no such mark
     */
    public static String read(Path file, Charset usual) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        for (Charset charset : MARKED) {
            byte[] mark = "\uFEFF".getBytes(charset);
            if (Arrays.equals(mark, Arrays.copyOf(bytes, mark.length))) {
                return new String(bytes, mark.length, bytes.length - mark.length, charset);
            }
        }
        return new String(bytes, usual);
    }
}
