package io.qonnect.kb.data;

/**
 * The expected size and duration of the next move of a component's data. Score makes the price of the move from it.
 *
 * @param bytes the size of the data, roughly; see {@link DataStatus#bytes()}
 * @param seconds the duration of the whole move
 * @param pauseSeconds the part of it for which the component is stopped
 */
public record TransferForecast(long bytes, long seconds, long pauseSeconds) {}
