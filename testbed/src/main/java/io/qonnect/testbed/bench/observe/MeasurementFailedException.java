package io.qonnect.testbed.bench.observe;

/**
 * Thrown when a measurement is impossible because the federation did not reach a required state in time. The message
 * does not end with a full stop.
 */
public final class MeasurementFailedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public MeasurementFailedException(String what) {
        super(what);
    }

    public MeasurementFailedException(String what, Throwable cause) {
        super(what, cause);
    }
}
