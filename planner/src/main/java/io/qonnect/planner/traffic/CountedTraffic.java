package io.qonnect.planner.traffic;

import io.qonnect.kb.decision.MeasuredTraffic;
import java.util.List;

/**
 * The measured traffic that a decision is to state now.
 *
 * @param changesAt the monotonic time at which the list may change without a new reading; Long.MAX_VALUE = never
 */
public record CountedTraffic(List<MeasuredTraffic> measured, long changesAt) {}
