/** Estimates the power and the carbon intensity of rented nodes from their provider, region and instance type. */
@NullMarked
package io.qonnect.qos.cloud;

import org.jspecify.annotations.NullMarked;
