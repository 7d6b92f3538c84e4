/** Placements: the clusters of each component and its state there, for other programs to read. */
@NullMarked
package io.qonnect.kb.placement;

import org.jspecify.annotations.NullMarked;
