/** A simulated federation in which one agent sends false reports, to attract the Secrets of applications. */
@NullMarked
package io.qonnect.testbed.simulation.reports;

import org.jspecify.annotations.NullMarked;
