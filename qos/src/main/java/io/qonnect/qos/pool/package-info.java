/** Which nodes of a cluster the pods of a component can run on, and the prices and power of these nodes. */
@NullMarked
package io.qonnect.qos.pool;

import org.jspecify.annotations.NullMarked;
