package io.qonnect.admission.series;

import io.qonnect.kb.reading.Reading.Interval;
import java.util.List;

/**
 * The values of one zone.
 *
 * @param intervals in order, without overlaps, and not empty; a time between two of them has no value
 * @param openEnded whether the rows are changes at uneven times, so that the last value may hold for longer than its interval
 */
public record ZoneCalendar(List<Interval> intervals, boolean openEnded) {}
