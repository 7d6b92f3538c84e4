/** Choice of clusters for the components of one application. */
@NullMarked
package io.qonnect.planner.selection;

import org.jspecify.annotations.NullMarked;
