package io.qonnect.admission.series;

import io.qonnect.kb.problem.SafeText;

/** Thrown when CSV files cannot be read as time series. The message begins with file and line, in the format of compilers. */
public final class InvalidSeriesException extends RuntimeException {
    private final String file;
    private final int line;
    private final String sentences;

    /**
     * Creates an exception whose file is named later, by {@link #in}.
     *
     * @param line counted from 1; 0 = the problem concerns the whole file
     */
    InvalidSeriesException(int line, String sentences) {
        this("", line, sentences);
    }

    private InvalidSeriesException(String file, int line, String sentences) {
        super(
                file.isEmpty() ? sentences : SafeText.file(file) + (line > 0 ? ":" + line : "") + ": " + sentences,
                null,
                false,
                false);
        this.file = file;
        this.line = line;
        this.sentences = sentences;
    }

    /** Returns the same problem with the name of its file, unless it has one. */
    InvalidSeriesException in(String name) {
        return file.isEmpty() ? new InvalidSeriesException(name, line, sentences) : this;
    }
}
