/**
 * Moves an application with a CronJob, a store and an Ingress, and counts disrupted CronJob runs and failed requests.
 */
@NullMarked
package io.qonnect.testbed.bench.moves;

import org.jspecify.annotations.NullMarked;
