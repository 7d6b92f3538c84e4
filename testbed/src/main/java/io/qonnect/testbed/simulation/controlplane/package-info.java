/** Intake, Assess, Score, the history and one lead in a single thread, without Kafka and without faults. */
@NullMarked
package io.qonnect.testbed.simulation.controlplane;

import org.jspecify.annotations.NullMarked;
