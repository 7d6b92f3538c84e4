/** Free capacity of every cluster, minus what recent decisions have reserved. */
@NullMarked
package io.qonnect.planner.capacity;

import org.jspecify.annotations.NullMarked;
