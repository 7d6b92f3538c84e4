/** The prices and power of the node pools by which a component is charged. */
@NullMarked
package io.qonnect.qos.pool;

import org.jspecify.annotations.NullMarked;
