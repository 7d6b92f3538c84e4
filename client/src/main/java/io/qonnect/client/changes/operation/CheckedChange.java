package io.qonnect.client.changes.operation;

import io.qonnect.admission.change.AdmissionResult;
import io.qonnect.client.changes.ApplicationChange;
import io.qonnect.client.changes.RecordPosition;
import io.qonnect.client.changes.SentChange;
import java.time.Instant;

/**
 * A change of an application with the prediction of Intake's verdict.
 *
 * @param at when it was checked
 */
public record CheckedChange(ApplicationChange change, AdmissionResult admitted, Instant at) {
    public SentChange sent(RecordPosition position) {
        return new SentChange(change.request(), position.offset(), at);
    }
}
