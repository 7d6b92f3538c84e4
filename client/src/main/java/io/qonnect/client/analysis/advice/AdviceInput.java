package io.qonnect.client.analysis.advice;

import io.qonnect.client.analysis.whatif.PastDays;
import io.qonnect.client.changes.dryrun.DryRunSnapshot;

/**
 * The states on which questions are examined.
 *
 * @param averaged the state at the mean values of the past days, for questions about savings
 */
record AdviceInput(DryRunSnapshot state, PastDays past, DryRunSnapshot averaged) {}
