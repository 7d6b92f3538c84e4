/** Simulates Jobs that wait for a clean hour while leads, Streams and forecasts are lost. */
@NullMarked
package io.qonnect.testbed.simulation.jobs;

import org.jspecify.annotations.NullMarked;
