/** The traffic between the components of an application, and its price. */
@NullMarked
package io.qonnect.qos.traffic;

import org.jspecify.annotations.NullMarked;
