package io.qonnect.client.changes.input;

import io.qonnect.admission.document.StrictDocumentParser;
import io.qonnect.kb.problem.ErrorCodes;
import io.qonnect.kb.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;

/** Reads files up to the size limit and records the real size of larger ones, for the error message. */
final class SizeLimitedFileReader {
    /** The number of bytes after which measuring an oversized input stops, because a stream may be endless. */
    private static final long COUNT_LIMIT = 1L << 30;

    private final Map<String, Long> tooLarge = new HashMap<>();

    /** Reads a file. If the file is too large, returns only as many bytes as the limit allows, plus one byte. */
    byte[] read(InputStream in, String name) throws IOException {
        byte[] bytes = in.readNBytes(StrictDocumentParser.LIMIT + 1);
        if (bytes.length > StrictDocumentParser.LIMIT) {
            long size = bytes.length;
            byte[] rest = new byte[1 << 16];
            for (int n = in.read(rest); n >= 0 && size < COUNT_LIMIT; n = in.read(rest)) {
                size += n;
            }
            tooLarge.put(name, size);
        }
        return bytes;
    }

    /** Adds the real size to a problem that says that a file is too large. */
    Problem withRealSize(Problem problem) {
        Long size = problem.file() == null ? null : tooLarge.get(problem.file());
        if (size == null || !problem.code().equals(ErrorCodes.TOO_LARGE)) {
            return problem;
        }
        return new Problem(
                problem.code(),
                problem.path(),
                problem.line(),
                problem.column(),
                "is " + (size < COUNT_LIMIT ? size : "more than " + COUNT_LIMIT) + " bytes long",
                problem.allowed(),
                problem.fix(),
                problem.file());
    }
}
