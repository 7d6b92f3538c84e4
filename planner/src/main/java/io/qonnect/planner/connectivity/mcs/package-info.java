/** The driver for implementations of the Multi-Cluster Services API. */
@NullMarked
package io.qonnect.planner.connectivity.mcs;

import org.jspecify.annotations.NullMarked;
