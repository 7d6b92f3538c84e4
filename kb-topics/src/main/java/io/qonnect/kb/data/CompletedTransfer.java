package io.qonnect.kb.data;

/**
 * The figures of a component's last move with data, from which the next one is predicted.
 *
 * @param bytes size of the data
 * @param seconds how long the whole move took
 * @param pauseSeconds time from the decision to stop the component until it served again
 * @param copySeconds the part of the pause in which data was copied
 * @param predictedPauseSeconds the prediction just before the stop
 */
public record CompletedTransfer(
        String source,
        String destination,
        long bytes,
        long seconds,
        long pauseSeconds,
        long copySeconds,
        long predictedPauseSeconds) {

    /** Returns the figures as the predicate of a sentence about the component. */
    public String describe() {
        return "has moved with " + MoveEstimate.size(bytes) + " from " + source + " to " + destination + " in "
                + seconds + " s, and was stopped for " + pauseSeconds + " s (predicted: " + predictedPauseSeconds
                + " s)";
    }
}
