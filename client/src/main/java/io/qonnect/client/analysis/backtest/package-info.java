/** Replays a series of values with QONNECT's placement rules, and compares the result with the optimum. */
@NullMarked
package io.qonnect.client.analysis.backtest;

import org.jspecify.annotations.NullMarked;
