package io.qonnect.client.backtest.csv;

/** Thrown when a CSV file cannot be read as a time series. Includes the number of the offending line. */
public final class InvalidSeriesException extends RuntimeException {
    private final int line;

    /**
     * Creates the exception.
     *
     * @param line counted from 1; 0 = the problem concerns the whole file
     */
    InvalidSeriesException(int line, String sentences) {
        super(sentences, null, false, false);
        this.line = line;
    }

    /** Returns the message prefixed with file and line, in the format of compilers. */
    public String messageWithLocation(String file) {
        return file + (line > 0 ? ":" + line : "") + ": " + getMessage();
    }
}
