/** Benchmarks that inject a fault into a federation and measure its recovery. */
@NullMarked
package io.qonnect.testbed.bench.faults;

import org.jspecify.annotations.NullMarked;
