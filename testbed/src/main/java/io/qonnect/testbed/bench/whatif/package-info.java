/** Asks random what-if questions of a running federation, makes each real, and compares. */
@NullMarked
package io.qonnect.testbed.bench.whatif;

import org.jspecify.annotations.NullMarked;
