/** Derives the path of a component through the past and coming prices or emissions of the clusters that may run it. */
@NullMarked
package io.qonnect.client.analysis.path;

import org.jspecify.annotations.NullMarked;
