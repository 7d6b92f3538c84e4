/**
 * Models of the member clusters and their agents. The agent uses production code to stop exclusive components, queue
 * commands, prune and pass on objects, and switch calls.
 */
@NullMarked
package io.qonnect.testbed.simulation.cluster;

import org.jspecify.annotations.NullMarked;
