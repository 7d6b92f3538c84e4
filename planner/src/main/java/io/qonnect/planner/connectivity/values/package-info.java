/** Addresses that replace placeholders in manifests. */
@NullMarked
package io.qonnect.planner.connectivity.values;

import org.jspecify.annotations.NullMarked;
