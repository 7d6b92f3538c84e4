/**
 * The core of Score: which applications must be scored again, and from which inputs. Streams, dry runs, {@code explain}
 * and {@code backtest} all use it.
 */
@NullMarked
package io.qonnect.qos.score;

import org.jspecify.annotations.NullMarked;
