/** Tests of the ways between clusters. */
@NullMarked
package io.qonnect.planner.connectivity;

import org.jspecify.annotations.NullMarked;
