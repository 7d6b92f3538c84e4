/** Replays a series of values by the rules of the product, and compares the result with the best that was possible. */
@NullMarked
package io.qonnect.client.backtest;

import org.jspecify.annotations.NullMarked;
