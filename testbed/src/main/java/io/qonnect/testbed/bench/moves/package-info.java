/** Moves an application with a CronJob, a store and an entry, and counts what its runs and its users suffer. */
@NullMarked
package io.qonnect.testbed.bench.moves;

import org.jspecify.annotations.NullMarked;
