/** Drivers for clusters with Istio. */
@NullMarked
package io.qonnect.planner.connectivity.istio;

import org.jspecify.annotations.NullMarked;
