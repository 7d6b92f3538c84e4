package io.qonnect.admission.document;

import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import io.qonnect.kb.problem.ProblemCollector;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Decodes UTF-8, and UTF-16 with a byte order mark, as written by PowerShell. Byte order marks at the start of later
 * lines, which result from concatenating files, are removed. A missing final line break is added, so that a block
 * scalar at the end of the text still ends with a line break.
 */
final class TextDecoder {
    private static final char MARK = '\uFEFF';

    private TextDecoder() {}

    /** Returns the decoded text. If the bytes are not valid text, records a problem and returns empty. */
    static Optional<String> decode(byte[] bytes, ProblemCollector problems) {
        Charset charset = charset(bytes);
        CharsetDecoder decoder = charset.newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        CharBuffer chars = CharBuffer.allocate(bytes.length + 1);
        CoderResult result = decoder.decode(ByteBuffer.wrap(bytes), chars, true);
        String text = chars.flip().toString();
        if (text.startsWith("" + MARK)) {
            text = text.substring(1);
        }
        int nul = text.indexOf('\0');
        if (result.isError() || nul >= 0) {
            String before = nul >= 0 ? text.substring(0, nul) : text;
            int line = (int) before.chars().filter(c -> c == '\n').count() + 1;
            int column = before.length() - before.lastIndexOf('\n');
            problems.add(new Problem(
                    ErrorCodes.ENCODING,
                    "",
                    line,
                    column,
                    nul >= 0 ? "holds a NUL byte" : "holds bytes that are not " + charset,
                    "it must be UTF-8 text without NUL",
                    "Save it as UTF-8",
                    null));
            return Optional.empty();
        }
        String joined = text.indexOf(MARK) < 0 ? text : text.replace("\n" + MARK, "\n");
        boolean ends = joined.isEmpty() || joined.endsWith("\n") || joined.endsWith("\r");
        return Optional.of(ends ? joined : joined + '\n');
    }

    private static Charset charset(byte[] bytes) {
        int first = bytes.length < 2 ? 0 : (bytes[0] & 0xFF) << 8 | (bytes[1] & 0xFF);
        return switch (first) {
            case 0xFEFF -> StandardCharsets.UTF_16BE;
            case 0xFFFE -> StandardCharsets.UTF_16LE;
            default -> StandardCharsets.UTF_8;
        };
    }
}
