/**
 * Deterministic simulation of a federation. The production classes of the lead and of the Streams tasks run on a
 * simulated log, lease and clusters. The agent is a model that uses production code in three places: stopping exclusive
 * components, queueing commands, and passing objects between components.
 */
@NullMarked
package io.qonnect.testbed.simulation;

import org.jspecify.annotations.NullMarked;
