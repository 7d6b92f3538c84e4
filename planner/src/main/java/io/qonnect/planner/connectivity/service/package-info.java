/** The driver that needs nothing but Kubernetes: Services and EndpointSlices. */
@NullMarked
package io.qonnect.planner.connectivity.service;

import org.jspecify.annotations.NullMarked;
